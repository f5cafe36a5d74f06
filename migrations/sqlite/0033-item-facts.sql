-- serves: 0.2.0
-- Whether an item's amount was stated, what each recipe added to it, and what its price was stated for.
alter table compras add column amount_fact text not null default '';
alter table compras add column shares text not null default '';
alter table compras add column price_fact text not null default '';
alter table last_prices add column kind text not null default '';
