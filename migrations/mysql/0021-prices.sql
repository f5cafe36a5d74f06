-- serves: 0.2.0
-- Each item's price, each list's currency, and the prices that items had when they left a list.
alter table compras add column if not exists price int null, add column if not exists price_per int null;
alter table lists add column if not exists currency varchar(3) not null default '';

create table if not exists last_prices (
  list_id int not null,
  item_key varchar(43) character set ascii collate ascii_bin not null,
  name varchar(255) not null,
  unit varchar(12) not null,
  shop varchar(255) not null,
  price int not null,
  price_per int null,
  version bigint not null,
  primary key (list_id, item_key)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_unicode_ci;
