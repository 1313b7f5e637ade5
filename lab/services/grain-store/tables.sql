create table deliveries (id serial primary key, farm int, pence int, sent bool default false);
create table settlements (delivery int primary key);
create table farms as select generate_series(1, 8) id, 0::bigint balance;
create table fund as select 900000000::bigint balance;
create procedure settle(delivery int, farm int, pence int) language plpgsql as $$ begin
  insert into settlements values (delivery) on conflict do nothing;
  if not found then return; end if;
  update fund set balance = balance - pence;
  update farms set balance = balance + pence where id = farm;
end $$;
