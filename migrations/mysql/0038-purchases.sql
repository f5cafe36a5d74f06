-- serves: 1.4.0
-- What was bought on each list, and how far that record has followed the list's changes.
create table if not exists purchases (
  list_id int not null,
  id varchar(32) character set ascii collate ascii_bin not null,
  item_id int not null,
  bought_at bigint not null,
  version bigint not null,
  name text not null,
  thousandths bigint not null,
  unit text not null,
  shop text not null,
  cost bigint,
  details mediumtext not null,
  primary key (list_id, id),
  key purchases_version (list_id, version),
  key purchases_bought_at (bought_at)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_unicode_ci;

create table if not exists purchase_cursors (
  list_id int not null,
  version bigint not null,
  changed_in bigint not null,
  primary key (list_id)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_unicode_ci;
