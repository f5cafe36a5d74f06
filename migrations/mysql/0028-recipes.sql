-- serves: 0.2.0
-- The recipes that lists keep, and the recipes that an item is for.
alter table compras add column if not exists recipes varchar(1000) not null default '';

create table if not exists recipes (
  list_id int not null,
  id varchar(32) character set ascii collate ascii_bin not null,
  title varchar(255) not null,
  url text not null,
  servings int,
  ingredients text not null,
  chosen_servings int,
  unchecked text not null,
  version bigint not null,
  primary key (list_id, id)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_unicode_ci;
