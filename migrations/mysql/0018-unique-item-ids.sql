-- serves: 0.2.0
-- A move or an undo could put two items with the same API id on one list. The older one keeps it, and the other goes by its number.
update compras newer
  join compras older on older.id_cliente = newer.id_cliente and older.uid = newer.uid
    and older.list_id = newer.list_id and older.id_compras < newer.id_compras
set newer.uid = null;
