//! The servers beside their chats, in which each post has the timestamp that gave it its place.

use super::stamps::timestamp;
use super::{Moment, POSTS_MAX, disk};
use crate::clocks::post_order;
use crate::shared::presentation::service_cards::newest;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Cell, Column, Figure, FigurePlace, Grid, Illustration, Phrase, Tint,
};

pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>) {
    let servers = moment.node_ids();
    let mut grid = Grid::new(Phrase::new("sorted-chats"), &servers);
    let chat = |server: &NodeId| newest(&disk(moment, *server).posts, POSTS_MAX);
    for place in 0..servers.iter().map(|server| chat(server).len()).max().unwrap_or(0) {
        let cell = |server: &NodeId| {
            let post = chat(server).get(place)?;
            let is_misplaced = post_order::misplaced(chat(server)).any(|(late, _)| late == *post);
            let tint = if is_misplaced { Tint::Warning } else { Tint::node(post.id.node) };
            let mut cell = Cell::new(Phrase::new("post").with("text", post.text), tint, true);
            cell.above = Some(Phrase::of(timestamp(moment.config.order, post)));
            Some(cell)
        };
        grid.columns
            .push(Column::new(Phrase::of(place as u64 + 1), servers.iter().map(cell).collect()));
    }
    grid.slots = 2;
    picture.tally = Some(super::headline::of(moment));
    picture.figure = Some(Figure::Grid(grid));
    picture.figure_place = FigurePlace::Right(46);
}
