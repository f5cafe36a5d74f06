-- serves: 0.2.0
-- A list's own aisles, its names for the built-in ones, and their order in each shop.
alter table compras add column own_aisle text not null default '';
alter table aisle_corrections add column own_aisle text not null default '';

create table if not exists aisle_layouts (
  list_id integer not null,
  layout text not null,
  trips text not null,
  primary key (list_id)
);
