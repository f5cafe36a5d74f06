-- serves: 0.2.0
-- Who added a picture to somebody else's list, and how much history each account wrote lately.
alter table pictures add column added_by integer null;
create index if not exists pictures_added_by on pictures (added_by, added_at);

create table if not exists history_usage (
  account_id integer not null,
  id text not null,
  is_guest integer not null,
  bytes integer not null,
  at integer not null,
  primary key (account_id, id)
);
create index if not exists history_usage_at on history_usage (at);
