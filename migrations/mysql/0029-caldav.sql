-- serves: 0.2.0
-- What CalDAV needs: a token's language, the names and UIDs that apps give to items, and their other properties.
alter table tokens add column if not exists language varchar(35);

create table if not exists todo_identities (
  list_id int not null,
  item_id int not null,
  name varchar(255) character set utf8mb4 collate utf8mb4_nopad_bin not null,
  uid varchar(255) character set utf8mb4 collate utf8mb4_nopad_bin not null,
  checked_at bigint not null,
  primary key (list_id, item_id),
  key todo_identities_item (item_id),
  key todo_identities_name (name),
  key todo_identities_uid (uid),
  key todo_identities_checked (checked_at)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_unicode_ci;

create table if not exists todo_extras (
  account_id int not null,
  item_id int not null,
  list_id int not null,
  extras text not null,
  checked_at bigint not null,
  primary key (account_id, item_id),
  key todo_extras_item (item_id),
  key todo_extras_checked (checked_at)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_unicode_ci;
