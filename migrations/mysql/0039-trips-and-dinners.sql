-- serves: 1.4.0
-- What a trip cost, which dishes were cooked, what is in the cupboard, and how a recipe is made.
create table if not exists trip_payments (
  list_id int not null,
  id varchar(140) character set utf8mb4 collate utf8mb4_bin not null,
  paid bigint not null,
  version bigint not null,
  bought_at bigint not null,
  shop text not null,
  primary key (list_id, id),
  key trip_payments_bought_at (bought_at)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_unicode_ci;

create table if not exists cooked_dishes (
  list_id int not null,
  stem varchar(140) character set utf8mb4 collate utf8mb4_bin not null,
  mark varchar(32) not null,
  version bigint not null,
  primary key (list_id, stem)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_unicode_ci;

create table if not exists cupboard_choices (
  list_id int not null,
  stem varchar(140) character set utf8mb4 collate utf8mb4_bin not null,
  choice varchar(16) not null,
  version bigint not null,
  primary key (list_id, stem)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_unicode_ci;

alter table recipes add column if not exists method mediumtext not null default '';
