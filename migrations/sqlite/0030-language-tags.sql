-- serves: 0.2.0
-- A language other than pt, en and es. The column `language` keeps one of those, which earlier releases can send.
alter table mails add column language_tag text;
alter table push_subscriptions add column language_tag text;
