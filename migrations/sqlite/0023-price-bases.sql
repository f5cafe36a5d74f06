-- serves: 0.2.0
-- Prices per kilogram of items without a weight, what a list's typed prices buy, and the side effects of changes.
alter table compras add column shelf_price integer;
alter table compras add column shelf_unit text not null default 'kg';
alter table changes add column currency_before text;
alter table changes add column side_effects text;

create table if not exists price_bases (
  list_id integer not null,
  stem text not null,
  basis text not null,
  version integer not null,
  primary key (list_id, stem)
) without rowid;
