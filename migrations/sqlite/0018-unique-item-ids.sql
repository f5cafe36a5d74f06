-- serves: 0.2.0
-- A move or an undo could put two items with the same API id on one list. The older one keeps it, and the other goes by its number.
update compras set uid = null
where uid is not null and exists (
  select 1 from compras older
  where older.id_cliente = compras.id_cliente and older.uid = compras.uid
    and older.list_id = compras.list_id and older.id_compras < compras.id_compras
);
