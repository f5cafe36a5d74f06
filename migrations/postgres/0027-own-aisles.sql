-- serves: 0.2.0
-- A list's own aisles, its names for the built-in ones, and their order in each shop.
alter table compras add column if not exists own_aisle varchar(32) not null default '';
alter table aisle_corrections add column if not exists own_aisle varchar(32) not null default '';

create table if not exists aisle_layouts (
  list_id integer not null,
  layout text not null,
  trips text not null,
  constraint aisle_layouts_one primary key (list_id)
);
