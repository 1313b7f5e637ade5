# Takes orders from the queue, books the stock and marks them as packed.
require_relative 'common'

DB = database
connection = broker
channel = connection.create_channel
channel.prefetch(1)
channel.queue('orders', durable: true).subscribe(manual_ack: true) do |delivery, _properties, body|
  order = JSON.parse(body)
  DB.transaction do
    DB[:cheeses].where(id: order.fetch('cheese')).update(stock: Sequel[:stock] - 1)
    DB[:orders].where(id: order.fetch('id')).update(state: 'packed')
  end
  sleep 0.05
  channel.ack(delivery.delivery_tag)
  LOG.info("order #{order['id']} packed")
rescue StandardError => e
  LOG.error("message failed (redelivered=#{delivery.redelivered?}): #{e.class}: #{e.message}\n\t#{e.backtrace.first(3).join("\n\t")}")
  sleep 1
  channel.nack(delivery.delivery_tag, false, true)
end
LOG.info("packer #{ENV.fetch('RELEASE')} waiting for orders")

begin
  sleep
rescue SignalException => e
  LOG.info("received #{e.message}, shutting down")
  connection.close
end
