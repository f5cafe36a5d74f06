-- serves: 0.2.0
-- Each item's aisle, the corrections that a list remembers, and the names that a shared list no longer suggests.
alter table compras add column if not exists aisle varchar(16) not null default '';
alter table lists add column if not exists has_aisles tinyint not null default 1;

create table if not exists aisle_corrections (
  list_id int not null,
  stem varchar(140) character set utf8mb4 collate utf8mb4_bin not null,
  aisle varchar(16) not null,
  version bigint not null,
  primary key (list_id, stem)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_unicode_ci;

create table if not exists hidden_suggestions (
  list_id int not null,
  stem varchar(140) character set utf8mb4 collate utf8mb4_bin not null,
  bought_at bigint not null,
  primary key (list_id, stem),
  key hidden_suggestions_bought_at (bought_at)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_unicode_ci;
