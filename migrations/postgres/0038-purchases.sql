-- serves: 1.4.0
-- What was bought on each list, and how far that record has followed the list's changes.
create table if not exists purchases (
  list_id integer not null,
  id varchar(32) collate "C" not null,
  item_id integer not null,
  bought_at bigint not null,
  version bigint not null,
  name text not null,
  thousandths bigint not null,
  unit text not null,
  shop text not null,
  cost bigint,
  details text not null,
  constraint purchases_one primary key (list_id, id)
);

create index if not exists purchases_version on purchases (list_id, version);
create index if not exists purchases_bought_at on purchases (bought_at);

create table if not exists purchase_cursors (
  list_id integer not null,
  version bigint not null,
  changed_in bigint not null,
  constraint purchase_cursors_one primary key (list_id)
);
