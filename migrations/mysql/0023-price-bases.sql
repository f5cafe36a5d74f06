-- serves: 0.2.0
-- Prices per kilogram of items without a weight, what a list's typed prices buy, and the side effects of changes.
alter table compras add column if not exists shelf_price int null,
  add column if not exists shelf_unit varchar(12) not null default 'kg';
alter table changes add column if not exists currency_before varchar(3) null,
  add column if not exists side_effects mediumtext null;

create table if not exists price_bases (
  list_id int not null,
  stem varchar(140) character set utf8mb4 collate utf8mb4_bin not null,
  basis varchar(16) not null,
  version bigint not null,
  primary key (list_id, stem)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_unicode_ci;
