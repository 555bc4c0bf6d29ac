package main

import "github.com/akrylysov/pogreb"

type pogrebStore struct{ db *pogreb.DB }

func open(directory string) (store, error) {
	// An interval of -1 syncs after every write.
	db, err := pogreb.Open(directory, &pogreb.Options{BackgroundSyncInterval: -1})
	return pogrebStore{db}, err
}

func (s pogrebStore) put(key, value []byte) error { return s.db.Put(key, value) }

func (s pogrebStore) delete(key []byte) error { return s.db.Delete(key) }

func (s pogrebStore) get(key []byte) ([]byte, error) { return s.db.Get(key) }

func (s pogrebStore) each(visit func(key, value []byte)) error {
	for items := s.db.Items(); ; {
		key, value, err := items.Next()
		if err == pogreb.ErrIterationDone {
			return nil
		}
		if err != nil {
			return err
		}
		visit(key, value)
	}
}
