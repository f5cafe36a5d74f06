-- serves: 1.4.0
-- What a trip cost, which dishes were cooked, what is in the cupboard, and how a recipe is made.
create table if not exists trip_payments (
  list_id integer not null,
  id text not null,
  paid integer not null,
  version integer not null,
  bought_at integer not null,
  shop text not null,
  primary key (list_id, id)
);
create index if not exists trip_payments_bought_at on trip_payments (bought_at);

create table if not exists cooked_dishes (
  list_id integer not null,
  stem text not null,
  mark text not null,
  version integer not null,
  primary key (list_id, stem)
);

create table if not exists cupboard_choices (
  list_id integer not null,
  stem text not null,
  choice text not null,
  version integer not null,
  primary key (list_id, stem)
);

alter table recipes add column method text not null default '';
