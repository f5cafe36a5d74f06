-- serves: 0.2.0
-- The recipes that lists keep, and the recipes that an item is for.
alter table compras add column if not exists recipes varchar(1000) not null default '';

create table if not exists recipes (
  list_id integer not null,
  id varchar(32) collate "C" not null,
  title varchar(255) not null,
  url text not null,
  servings integer,
  ingredients text not null,
  chosen_servings integer,
  unchecked text not null,
  version bigint not null,
  constraint recipes_one primary key (list_id, id)
);
