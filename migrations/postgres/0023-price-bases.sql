-- serves: 0.2.0
-- Prices per kilogram of items without a weight, what a list's typed prices buy, and the side effects of changes.
alter table compras add column if not exists shelf_price integer,
  add column if not exists shelf_unit varchar(12) not null default 'kg';
alter table changes add column if not exists currency_before varchar(3), add column if not exists side_effects text;

create table if not exists price_bases (
  list_id integer not null,
  stem varchar(140) collate "C" not null,
  basis varchar(16) not null,
  version bigint not null,
  constraint price_bases_one primary key (list_id, stem)
);
