/* Sets of byte offsets, as sorted lists of ranges that do not touch each other. */
#include "disk.h"

static void insert(struct range **at, off_t from, off_t to) {
    struct range *range = allocated(malloc(sizeof *range));
    *range = (struct range){from, to, *at};
    *at = range;
}

void ranges_add(struct range **at, off_t from, off_t to) {
    if (from >= to)
        return;
    while (*at != NULL && (*at)->to < from)
        at = &(*at)->next;
    for (struct range *met; (met = *at) != NULL && met->from <= to; free(met)) {
        from = smaller(from, met->from);
        to = larger(to, met->to);
        *at = met->next;
    }
    insert(at, from, to);
}

void ranges_move(struct range **at, struct range **into, off_t from, off_t to) {
    while (*at != NULL && (*at)->to <= from)
        at = &(*at)->next;
    for (struct range *met; from < to && (met = *at) != NULL && met->from < to; free(met)) {
        *at = met->next;
        if (met->to > to)
            insert(at, to, met->to);
        if (met->from < from) {
            insert(at, met->from, from);
            at = &(*at)->next;
        }
        if (into != NULL)
            ranges_add(into, larger(from, met->from), smaller(to, met->to));
    }
}

void ranges_remove(struct range **set, off_t from, off_t to) {
    ranges_move(set, NULL, from, to);
}

void ranges_assign(struct range **at, const struct range *source) {
    ranges_remove(at, 0, NO_END);
    for (; source != NULL; source = source->next, at = &(*at)->next)
        insert(at, source->from, source->to);
}

off_t ranges_gap(const struct range *range, off_t from) {
    while (range != NULL && range->to <= from)
        range = range->next;
    return range != NULL && range->from <= from ? range->to : from;
}
