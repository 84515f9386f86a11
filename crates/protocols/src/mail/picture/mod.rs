//! The picture: the chain of servers, each with its queue and its inbox. The focuses `timeline` and
//! `ids` show which server has kept an email when.

mod timeline;

use super::{Config, Disk, Mail, MailKind, StoreAndForward};
use crate::shared::declare::service_cards::{cells, counted, last_repeated, log};
use crate::shared::declare::service_lanes::TIMELINE_STAGE;
use alloc::vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, Phrase, Row, Sign,
    Structure, Tint,
};

/// With more servers, the picture needs all of any stage.
const MAGNIFIED_SERVERS_MAX: u32 = 3;

pub(super) fn illustrate(moment: &Illustrated<'_, StoreAndForward>) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    let is_timeline = matches!(moment.focus, "timeline" | "ids");
    let cards = moment.nodes().map(|(member, _, disk)| card(config, member.id, disk, is_timeline));
    picture.cards = cards.collect();
    picture.structure = Structure::Tiers(moment.members.iter().map(|it| vec![it.id]).collect());
    picture.figure = Some(Figure::Lanes(timeline::lanes(moment, is_timeline)));
    picture.figure_place = if is_timeline { FigurePlace::Alone } else { FigurePlace::Below(50) };
    picture.has_quiet_clients = is_timeline;
    picture.stage_needed = (config.servers <= MAGNIFIED_SERVERS_MAX).then_some(TIMELINE_STAGE);
    picture
}

fn cell(mail: &Mail, filled: bool) -> Cell {
    match mail.kind {
        MailKind::Original if filled => Cell::new(Phrase::of(mail.text), Tint::Good, true),
        MailKind::Original => Cell::new(Phrase::of(mail.text), Tint::Hue(1), false),
        MailKind::Bounce => Cell::new(Phrase::new("bounce"), Tint::Warning, filled),
    }
}

/// Before a lane a card has no rows, since the bars say what they would.
fn card(config: &Config, server: NodeId, disk: &Disk, is_timeline: bool) -> Card {
    let (sign, name) = match server.0 {
        0 => (Sign::new("Mailbox"), Phrase::new("first")),
        last if last + 1 == config.servers => (Sign::new("Mailbox"), Phrase::new("last")),
        _ if config.servers == 3 => (Sign::SERVER, Phrase::new("only-relay")),
        number => (Sign::SERVER, Phrase::new("relay").with("number", number)),
    };
    let mut card = Card::new(sign, Some(name));
    let id = |mail: &Mail| (mail.id, mail.kind);
    card.status = Some(match disk.queue.len() {
        0 => counted("has-inbox", disk.mailbox.len()),
        len => counted("keeps", len),
    });
    card.is_filled = last_repeated(&disk.mailbox, id).is_some();
    card.tint = Some(if card.is_filled { Tint::Warning } else { Tint::Hue(1) });
    if !is_timeline {
        let queue = cells(disk.queue.iter().map(|it| cell(&it.mail, false)), disk.queue.len());
        card.rows = vec![
            Row::disk("queue", queue),
            Row::disk("inbox", log(&disk.mailbox, id, |mail| cell(mail, true))),
            Row::memory("retry", Content::Timer),
        ];
    }
    card
}
