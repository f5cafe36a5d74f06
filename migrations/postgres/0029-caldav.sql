-- serves: 0.2.0
-- What CalDAV needs: a token's language, the names and UIDs that apps give to items, and their other properties.
alter table tokens add column if not exists language varchar(35);

create table if not exists todo_identities (
  list_id integer not null,
  item_id integer not null,
  name varchar(255) collate "C" not null,
  uid varchar(255) collate "C" not null,
  checked_at bigint not null,
  primary key (list_id, item_id)
);
create index if not exists todo_identities_item on todo_identities (item_id);
create index if not exists todo_identities_name on todo_identities (name);
create index if not exists todo_identities_uid on todo_identities (uid);
create index if not exists todo_identities_checked on todo_identities (checked_at);

create table if not exists todo_extras (
  account_id integer not null,
  item_id integer not null,
  list_id integer not null,
  extras text not null,
  checked_at bigint not null,
  primary key (account_id, item_id)
);
create index if not exists todo_extras_item on todo_extras (item_id);
create index if not exists todo_extras_checked on todo_extras (checked_at);
