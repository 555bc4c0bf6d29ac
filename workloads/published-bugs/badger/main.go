// This service keeps a set in Badger, and acknowledges each element after a synchronous write.
package main

import (
	"encoding/json"
	"log"
	"net/http"

	"github.com/dgraph-io/badger/v4"
)

func main() {
	// Badger allocates its files in advance, so small ones make each start quicker.
	db, err := badger.Open(badger.DefaultOptions("/data").WithSyncWrites(true).
		WithMemTableSize(1 << 20).WithValueThreshold(1 << 10).WithValueLogFileSize(1 << 20))
	if err != nil {
		log.Fatal(err)
	}
	http.HandleFunc("PUT /elements/{element}", func(w http.ResponseWriter, r *http.Request) {
		report(w, db.Update(func(txn *badger.Txn) error {
			return txn.Set([]byte(r.PathValue("element")), nil)
		}))
	})
	http.HandleFunc("GET /elements", func(w http.ResponseWriter, _ *http.Request) {
		report(w, db.View(func(txn *badger.Txn) error {
			elements := []json.Number{}
			keys := txn.NewIterator(badger.IteratorOptions{})
			defer keys.Close()
			for keys.Rewind(); keys.Valid(); keys.Next() {
				elements = append(elements, json.Number(keys.Item().Key()))
			}
			return json.NewEncoder(w).Encode(elements)
		}))
	})
	log.Fatal(http.ListenAndServe(":8000", nil))
}

func report(w http.ResponseWriter, err error) {
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
	}
}
