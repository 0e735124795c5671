// Creates, reflects and uses a schema with Sequelize, and prints what it finds. Usage: node sequelize.mjs ADDRESS
import { isDeepStrictEqual } from 'node:util'
import { DataTypes as T, Deferrable, Op, Sequelize, Transaction } from 'sequelize'

let statements = []
const db = new Sequelize(process.argv[2], { logging: sql => statements.push(sql.replace(/^Executing \(.*?\): /, '')) })
const schema = db.getQueryInterface()

async function show(label, action) {
  try {
    console.log(label, JSON.stringify(await action(), null, 1))
  } catch (e) {
    console.log(label, e.name, e.parent?.code, JSON.stringify(e.fields), e.index)
  }
}

const Author = db.define('author', {
  name: { type: T.STRING(80), allowNull: false, comment: "The author's name" },
  email: { type: T.STRING, unique: 'authors_email' },
  initials: T.CHAR(2),
  role: { type: T.ENUM('reader', 'editor'), defaultValue: 'reader' },
  rights: T.ARRAY(T.ENUM('read', 'write')),
  admin: { type: T.BOOLEAN, defaultValue: false },
  karma: { type: T.SMALLINT, defaultValue: -1 },
  balance: { type: T.DECIMAL(12, 2), defaultValue: 0.5 },
  rating: { type: T.DOUBLE, defaultValue: 2.5 },
  weight: T.REAL,
  bornOn: { type: T.DATEONLY, defaultValue: '2000-01-01' },
  wakesAt: T.TIME,
  seenAt: { type: T.DATE, defaultValue: Sequelize.fn('now') },
  avatar: T.BLOB,
  address: T.INET,
  settings: { type: T.JSONB, defaultValue: { theme: { dark: true } } },
  raw: T.JSON,
  nicknames: { type: T.ARRAY(T.STRING), defaultValue: [] },
}, {
  comment: 'People who write',
  paranoid: true,
  version: true,
  indexes: [
    { name: 'authors_name', unique: true, fields: [Sequelize.fn('lower', Sequelize.col('name'))] },
    { fields: ['settings'], using: 'gin', operator: 'jsonb_path_ops' },
    { fields: ['role', { name: 'karma', order: 'DESC' }], where: { admin: true }, concurrently: true },
  ],
})
const Post = db.define('post', {
  id: { type: T.BIGINT, primaryKey: true, autoIncrement: true },
  title: { type: T.TEXT, defaultValue: "It's new" },
  hits: { type: T.INTEGER, defaultValue: 0 },
  words: T.TSVECTOR,
  authorId: { type: T.INTEGER, references: { model: Author, deferrable: Deferrable.INITIALLY_DEFERRED } },
}, { timestamps: false })
const Tag = db.define('tag', { label: { type: T.STRING, primaryKey: true } }, { timestamps: false })
db.define('event', {
  id: { type: T.UUID, primaryKey: true, defaultValue: Sequelize.fn('gen_random_uuid') },
  kind: T.ENUM('login', 'logout'),
}, { schema: 'audit' })
Author.hasMany(Post, { onDelete: 'CASCADE' })
Post.belongsTo(Author)
Post.belongsToMany(Tag, { through: 'post_tags', timestamps: false })

async function reflect() {
  const found = { schemas: await schema.showAllSchemas(), tables: (await schema.showAllTables()).sort() }
  const sorted = rows => rows.map(row => JSON.stringify(row)).sort()
  for (const model of Object.values(db.models)) {
    const table = model.getTableName()
    found[model.name] = {
      columns: sorted(Object.entries(await schema.describeTable(table))),
      indexes: sorted(await schema.showIndex(table)),
      constraints: sorted(await schema.showConstraint(model.tableName)),
      references: sorted(await schema.getForeignKeyReferencesForTable(table)),
    }
  }
  return found
}

/** Returns the statements other than queries. */
async function sync() {
  statements = []
  await db.sync()
  return statements.filter(sql => !sql.startsWith('SELECT'))
}

await db.createSchema('audit')
await sync()
const created = await reflect()
await show('schema', () => created)
await show('second sync', sync)
await show('changed by the second sync', async () => !isDeepStrictEqual(created, await reflect()))

await show('create', async () => {
  await Author.create({
    name: 'Ann', email: 'ann@example.com', initials: 'A', rights: ['read'], weight: 0.1, wakesAt: '07:30', raw: [1],
    avatar: Buffer.from([0, 255]), address: '10.0.0.1', nicknames: ['a "b"'], seenAt: new Date(1e12),
    posts: [{ title: 'One', tags: [{ label: 'sql' }, { label: 'node' }] }],
  }, { include: { model: Post, include: Tag } })
  return Author.findByPk(1, { attributes: { exclude: ['createdAt', 'updatedAt'] } })
})
await show('bulk', () => Post.bulkCreate(
  [{ id: 1, title: 'First' }, { id: 5, title: 'Fat cats', authorId: 1 }], { updateOnDuplicate: ['title'] }))
await show('upsert', () => Post.upsert({ id: 5, words: Sequelize.fn('to_tsvector', 'english', 'Fat cats') }))
for (const name of ['Bo', 'Bo', 'ANN']) {
  await show('findOrCreate', async () => (await Author.findOrCreate({ where: { name } }))[1])
}
await show('include', () => Author.findAndCountAll({
  attributes: ['name'], distinct: true, limit: 1, order: ['id', [Post, 'id'], [Post, Tag, 'label']],
  include: { model: Post, required: true, include: Tag },
}))
await show('operators', () => Author.count({
  where: {
    'settings.theme.dark': true, name: { [Op.iLike]: 'a%', [Op.regexp]: 'n+' }, rights: { [Op.contains]: ['read'] },
    nicknames: { [Op.overlap]: ['a "b"'] }, id: { [Op.between]: [1, 2] },
  },
}))
await show('search', () => Post.count({ where: { words: { [Op.match]: Sequelize.fn('to_tsquery', 'english', 'cat') } } }))
await show('increment', () => Post.increment({ hits: 2 }, { where: { id: 1 } }))
await show('unique', () => Author.create({ name: 'Cy', email: 'ann@example.com' }))
await show('foreign key', () => Post.create({ authorId: 99 }))
await show('transaction', () => db.transaction(
  { isolationLevel: Transaction.ISOLATION_LEVELS.SERIALIZABLE, deferrable: Deferrable.SET_IMMEDIATE },
  async transaction => {
    await db.transaction({ transaction }, inner => Post.create({ id: 1 }, { transaction: inner })).catch(() => {})
    return Post.findAll({ transaction, lock: true, skipLocked: true, order: ['id'] })
  }))
await show('paranoid', async () => [await Author.destroy({ where: { name: 'Bo' } }), await Author.count()])

await show('sync with alter', () => Post.sync({ alter: true }).then(() => schema.describeTable('posts')))
await show('migration', async () => {
  await schema.addColumn('posts', 'state', { type: T.ENUM('draft', 'done'), defaultValue: 'draft', allowNull: false })
  await schema.renameColumn('posts', 'hits', 'views')
  await schema.changeColumn('posts', 'views', { type: T.BIGINT, allowNull: false, defaultValue: 1 })
  await schema.addConstraint('posts', { type: 'check', fields: ['views'], where: { views: { [Op.gte]: 0 } } })
  await schema.removeColumn('posts', 'words')
  await schema.removeIndex('authors', 'authors_name')
  return reflect()
})
await show('drop', async () => {
  await db.drop({ cascade: true })
  await schema.dropAllEnums()
  await db.dropAllSchemas()
  return [await schema.showAllTables(), await schema.pgListEnums(), await schema.showAllSchemas()]
})
await db.close()
