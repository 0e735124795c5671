# Migrates, reflects and uses a schema with ActiveRecord, and prints what it finds. Usage: ruby active_record.rb ADDRESS
require 'logger'
require 'active_record'
require 'tmpdir'

ActiveRecord::Base.establish_connection(url: ARGV[0], variables: { statement_timeout: '60s' })
ActiveRecord::Migration.verbose = false
db = ActiveRecord::Base.connection

def show(label)
  puts "#{label}: #{yield.inspect}"
rescue ActiveRecord::ActiveRecordError => e
  puts "#{label}: #{e.class}"
end

def dump
  ActiveRecord::Base.connection.schema_cache.clear!
  ActiveRecord::SchemaDumper.dump(ActiveRecord::Base.connection, StringIO.new).string
end

class CreateBlog < ActiveRecord::Migration[6.1]
  def change
    enable_extension 'pg_trgm'
    create_table :authors, comment: 'People who write' do |t|
      t.string :name, null: false, limit: 80, comment: "The author's name"
      t.string :email, default: '', collation: 'C'
      t.boolean :admin, default: false, null: false
      t.integer :karma, default: -1
      t.integer :age, limit: 2
      t.decimal :balance, precision: 12, scale: 2, default: '0.5'
      t.float :rating, default: 2.5
      t.date :born_on, default: '2000-01-01'
      t.time :wakes_at, default: '07:30'
      t.interval :pause, default: 'P1DT2H'
      t.binary :avatar, default: 'ab'
      t.uuid :token, default: -> { 'gen_random_uuid()' }
      t.jsonb :settings, default: { theme: 'dark' }
      t.json :raw, default: []
      t.string :nicknames, array: true, default: []
      t.integer :scores, array: true, default: [1, 2]
      t.inet :last_ip
      t.integer :posts_count, default: 0
      t.integer :lock_version, default: 0, null: false
      t.timestamps default: -> { 'CURRENT_TIMESTAMP' }
      t.index 'lower(email)', unique: true, name: 'authors_email'
      t.index :settings, using: :gin
      t.index :name, using: :gin, opclass: :gin_trgm_ops
      t.check_constraint 'age >= 0 AND age < 200', name: 'authors_age'
    end
    reversible do |direction|
      direction.up { execute "CREATE TYPE visibility AS ENUM ('open', 'closed')" }
      direction.down { execute 'DROP TYPE visibility' }
    end
    create_table :posts do |t|
      t.references :author, null: false, foreign_key: { on_delete: :cascade }
      t.string :type
      t.string :title, default: "It's new"
      t.text :body
      t.integer :status, default: 0
      t.datetime :published_at, precision: 3
      t.tsvector :words
      t.index %i[author_id published_at], order: { published_at: 'DESC NULLS LAST' }, where: 'status = 1'
      t.index :title, unique: true, comment: 'For links'
      t.check_constraint "title <> '' AND status IN (0, 1, 2)", name: 'posts_valid'
    end
    create_table :comments, id: :uuid do |t|
      t.references :subject, polymorphic: true
      t.string :text
    end
    create_table(:tags, id: :serial) { |t| t.string :label, index: { unique: true, opclass: :varchar_pattern_ops } }
    create_join_table :posts, :tags
  end
end

class ChangeBlog < ActiveRecord::Migration[6.1]
  disable_ddl_transaction!

  def change
    add_column :posts, :views, :integer, default: 0, null: false
    add_index :posts, :views, algorithm: :concurrently
    rename_column :posts, :views, :hits
    change_column_default :posts, :hits, from: 0, to: 1
    change_column_null :comments, :text, false, ''
    change_column_comment :posts, :body, from: nil, to: 'Markdown'
    add_foreign_key :posts_tags, :tags, validate: false
    rename_table :tags, :labels
    rename_table :labels, :tags
    up_only { validate_foreign_key :posts_tags, :tags }
    up_only { change_column :posts, :hits, :bigint, using: 'hits + 0' }
  end
end

def migrator(direction, target = nil)
  migrations = [CreateBlog.new('CreateBlog', 1), ChangeBlog.new('ChangeBlog', 2)]
  ActiveRecord::Migrator.new(direction, migrations, ActiveRecord::Base.connection.schema_migration, target)
end

show('first migration') { migrator(:up).migrate.map(&:version) }
puts schema = dump
show('second migration') { migrator(:up).migrate.map(&:version) }
Dir.mktmpdir do |directory|
  File.write("#{directory}/schema.rb", schema)
  load "#{directory}/schema.rb"
end
show('changed by loading the dump') { dump.lines - schema.lines }

db.add_column :posts, :visibility, :visibility, default: 'open'
db.execute 'CREATE VIEW drafts AS SELECT id, title FROM posts WHERE status = 0'
show('sources') { [db.tables.sort, db.views, db.schema_names, db.current_schema, db.schema_search_path, db.encoding] }
db.data_sources.sort.each do |table|
  show(table) { [db.primary_keys(table), db.pk_and_sequence_for(table)&.map(&:to_s)] }
  db.columns(table).each { |c| show("  #{c.name}") { [c.type, c.sql_type, c.null, c.default, c.default_function] } }
end

class Author < ActiveRecord::Base
  attribute :pause, :interval
  has_many :posts
end

class Post < ActiveRecord::Base
  belongs_to :author, counter_cache: true
  has_many :comments, as: :subject
  has_and_belongs_to_many :tags
  enum status: %i[draft published]
end

class Review < Post; end
class Tag < ActiveRecord::Base; end

class Comment < ActiveRecord::Base
  belongs_to :subject, polymorphic: true
end

ann = Author.create!(name: 'Ann', email: 'Ann@example.com', avatar: "\0\xff".b, nicknames: ['a "b"', nil],
                     last_ip: '10.0.0.1', pause: 90.minutes, created_at: Time.utc(2020, 1, 2, 3, 4, 5.5))
show('author') { ann.reload.attributes.except('token', 'updated_at') }
tags = %w[sql ruby].map { |label| Tag.create_or_find_by!(label: label) }
6.times do |i|
  post = (i.even? ? Post : Review).create!(author: ann, title: "Post #{i}", status: i % 2, tags: tags.take(i % 3),
                                           published_at: Time.utc(2021, 1 + i / 2))
  post.comments.create!(text: "Comment #{i}")
end
show('existing') { Tag.create_or_find_by!(label: 'sql').id }
show('eager') { Post.eager_load(:tags, :comments).order('tags.label DESC', :id).limit(3).map { |p| [p.id, p.tags.size] } }
show('preload') { Comment.includes(:subject).order(:text).offset(4).map { |c| c.subject.class.name } }
show('groups') { Post.group("date_trunc('month', published_at)").order(Arel.sql('2')).having('count(*) > 1').count }
show('aggregates') { [Post.average(:hits), Post.sum(:status), Post.distinct.count(:type), Post.maximum(:published_at)] }
show('missing') { Post.where.missing(:tags).order(:id).ids }
show('json') { Author.where('settings @> ?', { theme: 'dark' }.to_json).where('? = ANY (scores)', 2).pluck(:name) }
show('matches') { Post.where(Post.arel_table[:title].matches('post%')).published.or(Post.where(id: ..1)).count }
show('upsert') { Tag.upsert_all([{ label: 'sql' }, { label: 'java' }], unique_by: :label).rows }
show('insert') { Tag.insert_all([{ label: 'sql' }, { label: 'go' }]).rows }
show('update') { Post.joins(:tags).where(tags: { label: 'ruby' }).order(:id).limit(1).update_all('hits = hits + 1') }
show('batches') { Post.in_batches(of: 4).map(&:count) }
show('lock') { Post.transaction(isolation: :serializable) { Post.lock('FOR UPDATE SKIP LOCKED').first.title } }
show('stale') { Author.find(ann.id).tap { Author.find(ann.id).update!(karma: 5) }.update!(karma: 6) }
show('unique') { Author.create!(name: 'Other', email: 'ANN@example.com') }
show('not null') { Author.create!(name: nil) }
show('too long') { Author.create!(name: 'x' * 81) }
show('check') { Author.create!(name: 'Old', age: 200) }
show('foreign key') { Post.insert!({ author_id: 99 }) }
show('fixtures') do
  db.insert_fixtures_set({ 'posts' => [{ 'id' => 50, 'author_id' => 7 }], 'authors' => [{ 'id' => 7, 'name' => 'Bo' }] })
  db.reset_pk_sequence!('posts')
  Post.create!(author_id: 7, title: 'Next').id
end
show('truncate') { db.truncate_tables(*db.tables) && Post.count }
show('reset') { db.reset! && db.active? }

db.execute 'DROP VIEW drafts'
db.remove_column :posts, :visibility
show('rollback') { migrator(:down, 0).migrate.map(&:version) }
puts dump
