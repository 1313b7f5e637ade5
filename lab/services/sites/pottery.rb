# A pottery's shop as a Rails application in one file, with the settings of a generated production.rb.
# RELEASE names a change: "archive" needs a new column, "counts" forgets to give a connection back.
require 'logger'
require 'rails'
require 'active_record/railtie'
require 'action_controller/railtie'
require 'sidekiq'
require 'sidekiq/rails'

Redis.silence_deprecations = true
Redis.sadd_returns_boolean = false

module Pottery
  class Application < Rails::Application
    config.load_defaults 6.1
    config.root = __dir__
    config.api_only = true
    config.cache_classes = true
    config.eager_load = true
    config.consider_all_requests_local = false
    config.secret_key_base = 'of-the-lab'
    config.log_level = :info
    config.log_tags = [:request_id]
    config.log_formatter = ::Logger::Formatter.new
    config.paths['log'] = '/srv/log/production.log'
  end
end
Rails.application.initialize!
Rails.backtrace_cleaner.remove_silencers!
Rails.backtrace_cleaner.add_silencer { |line| !line.start_with?('pottery.rb') }

Rails.application.routes.draw do
  resources :products, only: %i[index show]
  resources :orders, only: :create
end

class Product < ActiveRecord::Base; end

class Order < ActiveRecord::Base
  belongs_to :product
end

class ReceiptJob
  include Sidekiq::Worker

  def perform(id)
    order = Order.find(id)
    order.update!(total: order.product.price * order.quantity)
  end
end

class ProductsController < ActionController::API
  before_action :count_products, if: -> { ENV['RELEASE'] == 'counts' }

  def index
    products = ENV['RELEASE'] == 'archive' ? Product.where(archived: false) : Product.all
    render json: products.order(:id).limit(10).offset(10 * Integer(params.fetch(:page, 0)))
  end

  def show
    render json: Product.find(params[:id])
  end

  private

  def count_products
    connection = Product.connection_pool.checkout
    response.set_header('X-Total-Count', connection.select_value('SELECT count(*) FROM products').to_s)
  end
end

class OrdersController < ActionController::API
  def create
    order = Order.create!(product_id: params[:product_id], quantity: params[:quantity])
    ReceiptJob.perform_async(order.id)
    render json: order, status: :created
  end
end
