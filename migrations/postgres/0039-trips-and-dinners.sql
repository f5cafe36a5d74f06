-- serves: 1.4.0
-- What a trip cost, which dishes were cooked, what is in the cupboard, and how a recipe is made.
create table if not exists trip_payments (
  list_id integer not null,
  id varchar(140) collate "C" not null,
  paid bigint not null,
  version bigint not null,
  bought_at bigint not null,
  shop text not null,
  constraint trip_payments_one primary key (list_id, id)
);
create index if not exists trip_payments_bought_at on trip_payments (bought_at);

create table if not exists cooked_dishes (
  list_id integer not null,
  stem varchar(140) collate "C" not null,
  mark text not null,
  version bigint not null,
  constraint cooked_dishes_one primary key (list_id, stem)
);

create table if not exists cupboard_choices (
  list_id integer not null,
  stem varchar(140) collate "C" not null,
  choice varchar(16) not null,
  version bigint not null,
  constraint cupboard_choices_one primary key (list_id, stem)
);

alter table recipes add column if not exists method text not null default '';
