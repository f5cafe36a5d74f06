-- serves: 0.2.0
-- The recipes that lists keep, and the recipes that an item is for.
alter table compras add column recipes text not null default '';

create table if not exists recipes (
  list_id integer not null,
  id text not null,
  title text not null,
  url text not null,
  servings integer,
  ingredients text not null,
  chosen_servings integer,
  unchecked text not null,
  version integer not null,
  primary key (list_id, id)
);
