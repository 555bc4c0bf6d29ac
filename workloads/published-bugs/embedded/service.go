// This service offers an embedded key-value store over HTTP. The store's own file, store.go, defines open.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"net/http"
	"strconv"
	"strings"
)

// A store returns from put and delete only when the change is durable.
type store interface {
	put(key, value []byte) error
	delete(key []byte) error
	// get returns nil for an absent key.
	get(key []byte) ([]byte, error)
	each(visit func(key, value []byte)) error
}

func main() {
	db, err := open("/data")
	if err != nil {
		log.Fatal("error: ", err)
	}
	handle("PUT /keys/{key}/{value}", func(_ http.ResponseWriter, r *http.Request) error {
		// The padding makes records cross sectors, and files grow.
		return db.put([]byte(r.PathValue("key")), fmt.Appendf(nil, "%0300s", r.PathValue("value")))
	})
	handle("DELETE /keys/{key}", func(_ http.ResponseWriter, r *http.Request) error {
		return db.delete([]byte(r.PathValue("key")))
	})
	handle("GET /keys/{key}", func(w http.ResponseWriter, r *http.Request) error {
		value, err := db.get([]byte(r.PathValue("key")))
		if err != nil {
			return err
		}
		if value == nil {
			w.WriteHeader(http.StatusNotFound)
			return nil
		}
		return json.NewEncoder(w).Encode(number(value))
	})
	handle("GET /values/{prefix}", func(w http.ResponseWriter, r *http.Request) error {
		values := []int{}
		err := db.each(func(key, value []byte) {
			if strings.HasPrefix(string(key), r.PathValue("prefix")) {
				values = append(values, number(value))
			}
		})
		if err != nil {
			return err
		}
		return json.NewEncoder(w).Encode(values)
	})
	log.Fatal(http.ListenAndServe(":8000", nil))
}

// number returns -1 for a damaged value. No client writes that, so the checker reports it.
func number(value []byte) int {
	n, err := strconv.Atoi(string(value))
	if err != nil {
		return -1
	}
	return n
}

func handle(pattern string, serve func(http.ResponseWriter, *http.Request) error) {
	http.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
		if err := serve(w, r); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
		}
	})
}
