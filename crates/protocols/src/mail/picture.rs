//! The picture: the queue and the mailbox of each server, and the way of the mail over time.

use super::protocol_info::note;
use super::{Config, Disk, Mail, MailKind, StoreAndForward};
use crate::shared::declare::service_cards::{cells, counted, last_repeated, log};
use alloc::vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, LaneEvent, Lanes,
    PastNote, Phrase, Row, Sign, Structure, Tint,
};

/// The notes that are dots on the lanes, each with its words and colour.
const EVENTS: [(u8, &str, Tint); 8] = [
    (note::KEEPS, "stores", Tint::Hue(1)),
    (note::DELIVERS, "delivers", Tint::Good),
    (note::DELIVERS_TWICE, "delivers-again", Tint::Warning),
    (note::DELIVERS_RETURN, "delivers-bounce", Tint::Warning),
    (note::KNOWS_MAIL, "discards", Tint::Good),
    (note::RETURNS, "gives-up", Tint::Warning),
    (note::SETS_ASIDE, "gives-up", Tint::Warning),
    (note::DELETES_EARLY, "deletes", Tint::Warning),
];
const EVENTS_MAX: usize = 64;

pub(super) fn illustrate(moment: &Illustrated<'_, StoreAndForward>) -> Illustration {
    let mut picture = Illustration::default();
    picture.cards =
        moment.nodes().map(|(member, _, disk)| card(moment.config, member.id, disk)).collect();
    picture.structure = Structure::Tiers(moment.members.iter().map(|it| vec![it.id]).collect());
    picture.figure = Some(Figure::Lanes(lanes(moment)));
    picture.figure_place = FigurePlace::Below(50);
    picture
}

fn cell(mail: &Mail, filled: bool) -> Cell {
    match mail.kind {
        MailKind::Original => Cell::new(Phrase::of(mail.text), Tint::Hue(1), filled),
        MailKind::Bounce => Cell::new(Phrase::new("bounce"), Tint::Warning, filled),
    }
}

fn card(config: &Config, server: NodeId, disk: &Disk) -> Card {
    let (sign, name) = match server.0 {
        0 => (Sign::new("Mailbox"), Phrase::new("first")),
        last if last + 1 == config.servers => (Sign::new("Mailbox"), Phrase::new("last")),
        _ if config.servers == 3 => (Sign::SERVER, Phrase::new("only-relay")),
        number => (Sign::SERVER, Phrase::new("relay").with("number", number)),
    };
    let mut card = Card::new(sign, Some(name));
    let id = |mail: &Mail| (mail.id, mail.kind);
    card.status = Some(match (disk.queue.len(), last_repeated(&disk.mailbox, id)) {
        (0, Some(_)) => Phrase::new("has-duplicate"),
        (0, None) => counted("has-inbox", disk.mailbox.len()),
        (len, _) => counted("keeps", len),
    });
    let queue = cells(disk.queue.iter().map(|it| cell(&it.mail, false)), disk.queue.len());
    card.rows = vec![
        Row::disk("queue", queue),
        Row::disk("inbox", log(&disk.mailbox, id, |mail| cell(mail, true))),
        Row::memory("retry", Content::Timer),
    ];
    card
}

fn lanes(moment: &Illustrated<'_, StoreAndForward>) -> Lanes {
    let mut lanes = Lanes::new(moment.members.iter().map(|member| member.id).collect());
    let mut notes = moment.past.notes(&EVENTS.map(|(kind, ..)| kind));
    // What a server stores in the moment in which it gives up or deletes says less than that.
    notes.dedup_by(|next, kept| {
        let is_same = (next.0, next.1) == (kept.0, kept.1);
        let is_merged = is_same && [next.2.kind, kept.2.kind].contains(&note::KEEPS);
        if is_merged && kept.2.kind == note::KEEPS {
            *kept = *next;
        }
        is_merged
    });
    let event = |(time, node, told): &PastNote| {
        let (_, id, tint) = EVENTS.iter().find(|it| it.0 == told.kind)?;
        Some(LaneEvent::new(*node, *time, Some(Phrase::new(id)), *tint))
    };
    lanes.events =
        notes[notes.len().saturating_sub(EVENTS_MAX)..].iter().filter_map(event).collect();
    lanes
}
