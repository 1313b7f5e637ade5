# A cheese shop on Sinatra: reads from the replica, keeps the catalogue in Redis, publishes orders.
require 'redis'
require 'sinatra/base'
require_relative 'common'

DB = database(servers: { read_only: { host: 'db-replica' } })
CACHE = Redis.new(host: 'redis', timeout: 1)
BROKER = broker

class Shop < Sinatra::Base
  set :environment, :production
  set :dump_errors, false
  use Rack::CommonLogger, $stdout
  before { content_type :json }

  helpers do
    def channel
      Thread.current[:channel] ||= BROKER.create_channel.tap(&:confirm_select)
    end

    def cached(key)
      CACHE.get(key) || yield.tap { |text| CACHE.setex(key, 15, text) }
    rescue Redis::BaseConnectionError => e
      LOG.warn("cache unavailable for #{key}: #{e.class}: #{e.message}")
      yield
    end
  end

  get('/health') { '{"ok":true}' }

  get '/cheeses/:id' do |id|
    cached("cheese:#{id}") { (DB[:cheeses].first(id: id.to_i) or halt 404).to_json }
  end

  get '/cheeses/:id/label' do |id|
    { label: DB[:cheeses].first(id: id.to_i)[:name].upcase }.to_json
  end

  post '/basket/:id' do |id|
    CACHE.hincrby("basket:#{request.env['HTTP_X_FORWARDED_FOR']}", id, 1).to_json
  end

  post '/orders/:id' do |id|
    if id.to_i > 38
      LOG.warn("order refused: cheese #{id} is sold out")
      halt 409
    end
    order = DB[:orders].insert(cheese_id: id.to_i, grams: 100 + (50 * rand(9)))
    channel.default_exchange.publish({ id: order, cheese: id.to_i }.to_json, routing_key: 'orders', persistent: true)
    channel.wait_for_confirms
    CACHE.set('orders:latest', order)
    LOG.info("order #{order} placed")
    [201, { id: order }.to_json]
  end

  get '/orders/latest' do
    id = CACHE.get('orders:latest') or halt 404
    DB[:orders].where(id: id.to_i).first!.to_json
  end

  error do
    e = env['sinatra.error']
    LOG.error("#{request.request_method} #{request.path}: #{e.class} - #{e.message}\n\t#{e.backtrace.first(5).join("\n\t")}")
    '{"error":"internal"}'
  end
end

LOG.info("cheese shop #{ENV.fetch('RELEASE')} booted")
