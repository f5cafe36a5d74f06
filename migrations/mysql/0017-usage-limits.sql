-- serves: 0.2.0
-- Who added a picture to somebody else's list, and how much history each account wrote lately.
alter table pictures add column if not exists added_by int null;
create index if not exists pictures_added_by on pictures (added_by, added_at);

create table if not exists history_usage (
  account_id int not null,
  id varchar(22) character set ascii collate ascii_bin not null,
  is_guest tinyint not null,
  bytes bigint not null,
  at bigint not null,
  primary key (account_id, id),
  key history_usage_at (at)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_unicode_ci;
