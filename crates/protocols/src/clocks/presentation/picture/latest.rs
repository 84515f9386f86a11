//! Lanes with the post that counts at each server, and the posts that lose against it.

use super::stamps::{Stamped, timestamp};
use super::{Moment, disk, headline, show_lanes};
use crate::clocks::{Order, Post, post_order};
use crate::shared::presentation::lane_bars::switch;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, Illustration, LaneArrow, LaneEvent, Lanes, Phrase, Tint,
};

pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>) {
    let order = moment.config.order;
    let mut lanes = Lanes::new(moment.node_ids());
    let mut counting: Vec<Vec<Post>> = moment.members.iter().map(|_| Vec::new()).collect();
    for stamped in Stamped::all(moment) {
        let Stamped { node, time, .. } = stamped;
        let wall = stamped.of_post(moment, "wall");
        let mut posts = disk(moment, node).posts.iter();
        let Some(post) = posts.find(|it| timestamp(Order::WallClock, it) == wall) else { continue };
        let counting = &mut counting[node.index()];
        if counting.contains(post) {
            continue;
        }
        counting.insert(counting.partition_point(|it| order.key(it) < order.key(post)), *post);
        *counting = order.latest(counting);
        let tint = Tint::node(post.id.node);
        let mut event = LaneEvent::new(node, time, None, tint);
        if counting.contains(post) {
            switch(&mut lanes.bars, node, time, Some(cell(counting)));
        } else {
            let words = Phrase::new("loses").with("text", post.text);
            event = LaneEvent::new(node, time, Some(words), Tint::Warning).refusal();
        }
        if stamped.written.is_some() {
            let stamp = Phrase::new("stamp").with("stamp", timestamp(order, post));
            event.words = Some(Phrase::new("post").with("text", post.text));
            event.stamp.push(Cell::new(stamp, tint, true));
            lanes.arrows.push(LaneArrow::sent(node, time, None, tint).stressed());
        }
        if event.words.is_some() {
            lanes.events.push(event);
        }
    }
    picture.tally = Some(agreement(moment).unwrap_or_else(|| headline::of(moment)));
    show_lanes(picture, lanes);
}

/// The post that counts. Vector clocks may leave several.
fn cell(counting: &[Post]) -> Cell {
    match counting {
        [post] => {
            Cell::new(Phrase::new("counts").with("text", post.text), Tint::node(post.id.node), true)
        }
        _ => Cell::new(Phrase::new("concurrent"), Tint::Warning, false),
    }
}

/// What counts at all servers, if they agree on one post.
fn agreement(moment: &Moment<'_>) -> Option<(Phrase, Tint)> {
    let mut chats = moment.members.iter().map(|member| &disk(moment, member.id).posts);
    let chat = chats.next()?;
    let [last] = moment.config.order.latest(chat)[..] else { return None };
    if chats.any(|other| other.last() != Some(&last)) {
        return None;
    }
    let words = |id| Phrase::new(id).with("text", last.text);
    Some(match post_order::misplaced(chat).find(|(_, cause)| *cause == last) {
        Some((later, _)) => (words("counts-instead").with("later", later.text), Tint::Warning),
        None => (words("counts-at-all"), Tint::Plain),
    })
}
