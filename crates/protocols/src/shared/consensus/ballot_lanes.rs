//! Ballots along the time. A bar is grey in phase 1, and filled with its value in phase 2; a band
//! begins at the moment at which a value is chosen.

use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::ballot_deeds::{Act, Choice, Deed};
use crate::shared::declare::lane_bars::{end_at, switch};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Band, Bar, Cell, LaneEvent, Lanes, Phrase, Tint};
use faultline_kernel::{NodeId, Time, Value};

/// How many of the latest deeds are drawn.
const DEEDS_MAX: usize = 200;

/// What the bars say.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Style {
    /// The bar of an acceptor is its vote with the ballot, or else its promise.
    Votes,
    /// The same for a single ballot, which a vote need not name.
    Phases,
    /// The same, and the bars of proposers name their requests, so that arrows need no words.
    Brief,
}

/// What is known while the deeds are gone through.
pub(crate) struct BallotLanes<'a> {
    lanes: Lanes,
    style: Style,
    /// The value that a node wants at a time.
    wish: &'a dyn Fn(NodeId, Time) -> Value,
    promised: BTreeMap<NodeId, Ballot>,
    /// The bars of acceptors. They tell of the disk, so a crash does not end them.
    saved: Vec<Bar>,
    /// The nodes that are acceptors, whose lanes have no space for other bars.
    acceptors: &'a [NodeId],
}

impl<'a> BallotLanes<'a> {
    pub(crate) fn new(
        lanes: Lanes,
        style: Style,
        acceptors: &'a [NodeId],
        wish: &'a dyn Fn(NodeId, Time) -> Value,
    ) -> Self {
        Self { lanes, style, wish, promised: BTreeMap::new(), saved: Vec::new(), acceptors }
    }

    /// The lanes with these deeds and crashes.
    pub(crate) fn with(mut self, deeds: &[Deed], crashes: &[(Time, NodeId)]) -> Lanes {
        let crashes = &crashes[crashes.len().saturating_sub(DEEDS_MAX)..];
        for deed in &deeds[deeds.len().saturating_sub(DEEDS_MAX)..] {
            self.add(deed, crashes);
        }
        end_at(&mut self.lanes.bars, crashes);
        self.saved.retain(|bar| bar.until != Some(bar.from));
        self.lanes.bars.append(&mut self.saved);
        self.lanes.bars.sort_by_key(|bar| bar.from);
        self.lanes
    }

    fn add(&mut self, deed: &Deed, crashes: &[(Time, NodeId)]) {
        let words = |id| Phrase::new(id).with("ballot", deed.ballot);
        let filled = |id, value| Cell::new(words(id).with("value", value), Tint::Of(value), true);
        let quiet = |id| Some(Cell::new(Phrase::new(id), Tint::Quiet, false));
        let [starts, proposes, accepts] = match self.style {
            Style::Votes => ["attempt", "proposal", "has-accepted"],
            Style::Phases => ["ballot", "proposal", "has-voted"],
            Style::Brief => ["prepare", "request", "holds"],
        };
        match deed.act {
            Act::Starts => {
                let words = words(starts).with("value", (self.wish)(deed.node, deed.time));
                self.switch(deed, Some(Cell::new(words, Tint::Plain, false)));
            }
            Act::Proposes(Value::Nothing) => {
                self.switch(deed, Some(Cell::new(words("has-opened"), Tint::Plain, false)));
            }
            Act::Proposes(value) => self.switch(deed, Some(filled(proposes, value))),
            Act::Stops => self.switch(deed, None),
            Act::Waits => self.switch(deed, quiet("backs-off")),
            Act::Defers => self.switch(deed, quiet("gives-way")),
            Act::Sends(_) => {}
            Act::Promises(report) => self.promise(deed, report.is_some()),
            Act::Accepts(value) => self.save(deed, filled(accepts, value)),
            Act::Refuses(value) => {
                let promised = self.promised.get(&deed.node).filter(|it| **it > deed.ballot);
                // Without a vote, the bar below the cross has the promise.
                let promised = promised.filter(|_| self.style != Style::Brief);
                let words = words("too-low").with("promised", promised.copied());
                let words = Some(words.with("value", value));
                let event = LaneEvent::new(deed.node, deed.time, words, Tint::Of(value));
                self.lanes.events.push(event.refusal());
            }
            Act::Forgets => {
                let crash = crashes.iter().rfind(|it| it.1 == deed.node && it.0 <= deed.time);
                switch(&mut self.saved, deed.node, crash.map_or(deed.time, |it| it.0), None);
                self.promised.remove(&deed.node);
                self.save(deed, Cell::new(words("forgets"), Tint::Plain, false));
            }
            Act::Learns(value) => {
                self.switch(deed, None);
                self.event(deed, words("learns").with("value", value), Tint::Of(value));
            }
        }
    }

    fn promise(&mut self, deed: &Deed, has_voted: bool) {
        let words = |id| Phrase::new(id).with("ballot", deed.ballot);
        self.promised.insert(deed.node, deed.ballot);
        // The bar of a vote goes on.
        if !has_voted {
            self.save(deed, Cell::new(words("has-promised"), Tint::Plain, false));
        } else if self.style == Style::Brief {
            self.event(deed, words("comes-late"), Tint::Plain);
        }
    }

    fn switch(&mut self, deed: &Deed, cell: Option<Cell>) {
        let last = self.lanes.bars.iter().rfind(|bar| bar.node == deed.node);
        let goes_on =
            last.is_some_and(|bar| bar.until.is_none() && Some(&bar.cell) == cell.as_ref());
        if !goes_on && !self.acceptors.contains(&deed.node) {
            switch(&mut self.lanes.bars, deed.node, deed.time, cell);
        }
    }

    fn save(&mut self, deed: &Deed, cell: Cell) {
        let last = self.saved.iter().rfind(|bar| bar.node == deed.node && bar.until.is_none());
        if last.is_none_or(|it| it.cell != cell) {
            switch(&mut self.saved, deed.node, deed.time, Some(cell));
        }
    }

    fn event(&mut self, deed: &Deed, words: Phrase, tint: Tint) {
        self.lanes.events.push(LaneEvent::new(deed.node, deed.time, Some(words), tint));
    }
}

/// A band in the colour of each value, from its first choice on.
pub(crate) fn chosen_bands(choices: &[Choice]) -> Vec<Band> {
    let band = |(place, choice): (usize, &Choice)| {
        let words = Phrase::new(if place == 0 { "chosen-band" } else { "chosen-too" });
        let mut band =
            Band::new(choice.time, words.with("value", choice.value), Tint::Of(choice.value));
        band.until = choices.get(place + 1).map(|next| next.time);
        band
    };
    choices.iter().enumerate().map(band).collect()
}

/// Bands that follow each other from these times on; the last one lasts until `end`.
pub(crate) fn stages(beginnings: Vec<(Time, Phrase, Tint)>, end: Option<Time>) -> Vec<Band> {
    let mut bands: Vec<Band> = Vec::new();
    for (from, words, tint) in beginnings.into_iter().filter(|it| end.is_none_or(|end| it.0 < end))
    {
        if let Some(last) = bands.last_mut() {
            last.until = Some(from);
        }
        let mut band = Band::new(from, words, tint);
        band.until = end;
        bands.push(band);
    }
    bands
}
