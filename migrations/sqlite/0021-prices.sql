-- serves: 0.2.0
-- Each item's price, each list's currency, and the prices that items had when they left a list.
alter table compras add column price integer;
alter table compras add column price_per integer;
alter table lists add column currency text not null default '';

create table if not exists last_prices (
  list_id integer not null,
  item_key text not null,
  name text not null,
  unit text not null,
  shop text not null,
  price integer not null,
  price_per integer,
  version integer not null,
  primary key (list_id, item_key)
) without rowid;
