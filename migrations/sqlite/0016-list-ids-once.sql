-- serves: 0.2.0
-- Without AUTOINCREMENT, SQLite issues the id of a deleted list again, and has no counter that could be advanced after a restore.
create table lists_rebuilt (
  id integer primary key autoincrement,
  owner_id integer not null,
  first_of integer null unique,
  name text not null,
  version integer not null,
  created_at integer not null,
  put_away_at integer null,
  removed_at integer null,
  is_template integer not null default 0
);
insert into lists_rebuilt (id, owner_id, first_of, name, version, created_at, put_away_at, removed_at, is_template)
  select id, owner_id, first_of, name, version, created_at, put_away_at, removed_at, is_template from lists;
drop table lists;
alter table lists_rebuilt rename to lists;
create index lists_owner on lists (owner_id);
create index lists_removed on lists (removed_at);
