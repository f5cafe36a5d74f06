-- serves: 1.4.0
-- What was bought on each list, and how far that record has followed the list's changes.
create table if not exists purchases (
  list_id integer not null,
  id text not null,
  item_id integer not null,
  bought_at integer not null,
  version integer not null,
  name text not null,
  thousandths integer not null,
  unit text not null,
  shop text not null,
  cost integer,
  details text not null,
  primary key (list_id, id)
);

create index if not exists purchases_version on purchases (list_id, version);
create index if not exists purchases_bought_at on purchases (bought_at);

create table if not exists purchase_cursors (
  list_id integer not null,
  version integer not null,
  changed_in integer not null,
  primary key (list_id)
);
