//! Finds the parent of each span, and moves those that a wrong clock has put before their callers.

use super::{Role, Span};
use std::collections::BTreeMap;

/// A span in its tree.
#[derive(Clone, Copy, Default)]
pub(super) struct Placed {
    pub(super) parent: Option<usize>,
    pub(super) children: usize,
    /// How much later it is than its own clock says.
    pub(super) shift_us: i128,
    pub(super) start_us: i128,
    pub(super) end_us: i128,
}

/// The spans of a file, in their order.
pub(super) struct Tree {
    pub(super) placed: Vec<Placed>,
    /// The places of the spans, each after its parent.
    pub(super) order: Vec<usize>,
    orphans: usize,
    untimed: usize,
    moved: usize,
}

/// Whether the parent waits for the end of its child.
pub(super) fn is_awaited(parent: &Span, child: &Span) -> bool {
    parent.role != Role::Producer && child.role != Role::Consumer
}

impl Tree {
    pub(super) fn of(spans: &[Span]) -> Self {
        let parents = parents(spans);
        let mut children = vec![Vec::new(); spans.len()];
        for (child, parent) in parents.iter().enumerate() {
            parent.iter().for_each(|parent| children[*parent].push(child));
        }
        let first_us = spans.iter().filter_map(|span| span.start_us).min().unwrap_or(0);
        let placed = vec![Placed::default(); spans.len()];
        let untimed = spans.iter().filter(|span| span.start_us.is_none()).count();
        let mut tree = Self { placed, order: Vec::new(), orphans: 0, untimed, moved: 0 };
        let (mut is_placed, mut is_passed) = (vec![false; spans.len()], vec![false; spans.len()]);
        for mut root in 0..spans.len() {
            // A circle of parents is broken where this way meets itself.
            while !is_placed[root] && !std::mem::replace(&mut is_passed[root], true) {
                root = parents[root].unwrap_or(root);
            }
            let mut open = vec![(root, None)];
            while let Some((place, parent)) = open.pop() {
                if !std::mem::replace(&mut is_placed[place], true) {
                    tree.place(spans, place, parent, first_us);
                    open.extend(children[place].iter().map(|child| (*child, Some(place))));
                }
            }
        }
        tree
    }

    pub(super) fn remarks(&self) -> impl Iterator<Item = String> {
        let counted = [
            (self.orphans, "Spans whose parents are not in the file"),
            (
                self.untimed,
                "Spans that have no start time, and are drawn where their parents begin",
            ),
            (self.moved, "Calls that were moved, because a clock put them before their callers"),
        ];
        counted.into_iter().filter(|it| it.0 > 0).map(|(count, what)| format!("{what}: {count}."))
    }

    fn place(&mut self, spans: &[Span], place: usize, parent: Option<usize>, first_us: u64) {
        let span = &spans[place];
        let (own_us, duration_us) = (span.start_us.map(i128::from), i128::from(span.duration_us));
        let mut start_us = own_us.unwrap_or(first_us.into());
        if let Some(parent) = parent {
            let above = self.placed[parent];
            self.placed[parent].children += 1;
            if spans[parent].service == span.service {
                start_us = own_us.map_or(above.start_us, |own_us| own_us + above.shift_us);
            } else if own_us.is_none_or(|own_us| own_us <= above.start_us) {
                // Request and reply are taken to have been equally long on their way.
                let spare_us = above.end_us - above.start_us - duration_us;
                let way_us = if is_awaited(&spans[parent], span) { spare_us / 2 } else { 0 };
                start_us = above.start_us + way_us.max(1);
                self.moved += usize::from(own_us.is_some_and(|own_us| own_us < above.start_us));
            }
        } else {
            self.orphans += usize::from(!span.parent.is_empty());
        }
        let shift_us = own_us.map_or(0, |own_us| start_us - own_us);
        let end_us = start_us + duration_us;
        self.placed[place] = Placed { parent, children: 0, shift_us, start_us, end_us };
        self.order.push(place);
    }
}

/// In Zipkin client and server may share one id. Then the client is the server's parent, and the
/// children of the id belong to the one in whose service they are, or else to the server.
pub(super) fn parents(spans: &[Span]) -> Vec<Option<usize>> {
    let (mut by_id, mut clients) = (BTreeMap::new(), BTreeMap::new());
    let (mut by_service, mut by_instance) = (BTreeMap::new(), BTreeMap::new());
    for (place, span) in spans.iter().enumerate().filter(|(_, span)| !span.id.span.is_empty()) {
        let id = (&span.id.trace, &span.id.span);
        by_service.entry((id, &span.service)).or_insert(place);
        by_instance.entry((id, &span.service, &span.instance)).or_insert(place);
        match span.role {
            Role::Server | Role::Consumer => *by_id.entry(id).or_default() = place,
            Role::Client | Role::Producer | Role::Other => {
                by_id.entry(id).or_insert(place);
                clients.entry(id).or_insert(place);
            }
        }
    }
    let parent = |span: &Span| {
        let is_called = matches!(span.role, Role::Server | Role::Consumer);
        let client = clients.get(&(&span.id.trace, &span.id.span)).filter(|_| is_called);
        let id = (&span.id.trace, &span.parent);
        let in_instance = || by_instance.get(&(id, &span.service, &span.instance));
        let in_service = || by_service.get(&(id, &span.service));
        client.or_else(in_instance).or_else(in_service).or_else(|| by_id.get(&id)).copied()
    };
    spans.iter().map(parent).collect()
}
