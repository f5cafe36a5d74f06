-- serves: 0.2.0
-- Who added a picture to somebody else's list, and how much history each account wrote lately.
alter table pictures add column if not exists added_by integer null;
create index if not exists pictures_added_by on pictures (added_by, added_at);

create table if not exists history_usage (
  account_id integer not null,
  id varchar(22) not null,
  is_guest integer not null,
  bytes bigint not null,
  at bigint not null,
  constraint history_usage_one primary key (account_id, id)
);
create index if not exists history_usage_at on history_usage (at);
