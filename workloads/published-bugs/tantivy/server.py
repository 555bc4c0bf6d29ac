"""Keeps a set in a Tantivy index, and acknowledges each element after its commit."""

import json
import os
from http.server import BaseHTTPRequestHandler, HTTPServer

import tantivy

schema = tantivy.SchemaBuilder().add_integer_field("element", stored=True).build()
index = tantivy.Index(schema, path="/data")
writer = index.writer(num_threads=1)


class Handler(BaseHTTPRequestHandler):
    def do_PUT(self) -> None:
        element = int(self.path.rsplit("/", 1)[1])
        try:
            writer.add_document(tantivy.Document(element=element))
            writer.commit()
        except ValueError as error:
            if os.environ["ROLLBACK"] == "yes":
                writer.rollback()
            self.reply(500, str(error))
        else:
            self.reply(200, element)

    def do_GET(self) -> None:
        index.reload()
        searcher = index.searcher()
        hits = searcher.search(tantivy.Query.all_query(), searcher.num_docs + 1).hits
        self.reply(200, [searcher.doc(address)["element"][0] for _, address in hits])

    def reply(self, status: int, value: object) -> None:
        body = json.dumps(value).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


HTTPServer(("", 8000), Handler).serve_forever()
