-- serves: 0.2.0
-- Each item's price, each list's currency, and the prices that items had when they left a list.
alter table compras add column if not exists price integer, add column if not exists price_per integer;
alter table lists add column if not exists currency varchar(3) not null default '';

create table if not exists last_prices (
  list_id integer not null,
  item_key varchar(43) collate "C" not null,
  name varchar(255) not null,
  unit varchar(12) not null,
  shop varchar(255) not null,
  price integer not null,
  price_per integer,
  version bigint not null,
  constraint last_prices_one primary key (list_id, item_key)
);
