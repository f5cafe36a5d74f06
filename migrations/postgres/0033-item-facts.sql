-- serves: 0.2.0
-- Whether an item's amount was stated, what each recipe added to it, and what its price was stated for.
alter table compras add column if not exists amount_fact varchar(16) not null default '';
alter table compras add column if not exists shares varchar(2000) not null default '';
alter table compras add column if not exists price_fact varchar(100) not null default '';
alter table last_prices add column if not exists kind varchar(16) not null default '';
