package main

import (
	"github.com/syndtr/goleveldb/leveldb"
	"github.com/syndtr/goleveldb/leveldb/opt"
)

var synced = &opt.WriteOptions{Sync: true}

type levelStore struct{ db *leveldb.DB }

func open(directory string) (store, error) {
	// A small write buffer lets a short load reach flushes and compactions.
	db, err := leveldb.OpenFile(directory, &opt.Options{WriteBuffer: 16 * opt.KiB})
	return levelStore{db}, err
}

func (s levelStore) put(key, value []byte) error { return s.db.Put(key, value, synced) }

func (s levelStore) delete(key []byte) error { return s.db.Delete(key, synced) }

func (s levelStore) get(key []byte) ([]byte, error) {
	value, err := s.db.Get(key, nil)
	if err == leveldb.ErrNotFound {
		return nil, nil
	}
	return value, err
}

func (s levelStore) each(visit func(key, value []byte)) error {
	items := s.db.NewIterator(nil, nil)
	defer items.Release()
	for items.Next() {
		visit(items.Key(), items.Value())
	}
	return items.Error()
}
