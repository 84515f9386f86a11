//! Making and changing data centres, from the moment that is shown on.
//!
//! Their distances are latencies between groups, and the latency of the whole network is the one
//! inside them. A change removes all distances and sets the new ones, which the journal relies on.

use faultline_kernel::{NodeId, Span, SpanRange};
use faultline_scenario::Input;
use faultline_scenario::scenario::Network;
use faultline_scenario::scenario::sites::{INSIDE, SITES_MAX};
use faultline_session::Session;
use faultline_sim::{MessageScope, Override};

use faultline_picture::Site as DataCentre;

/// The distance between the first two data centres, until the reader changes it.
const FIRST_DISTANCE: SpanRange = SpanRange { min: Span::millis(40), max: Span::millis(40) };

/// A preset has at most so many data centres.
const PRESET_CENTRES_MAX: usize = 3;

/// The data centres, without absent nodes. There are none, or at least two.
#[must_use]
pub fn list(session: &Session) -> Vec<DataCentre> {
    session.timeline().branch_run().play.shown_sites()
}

/// How many nodes each data centre has, the largest first. Without any, all nodes count as one.
#[must_use]
pub fn sizes(session: &Session) -> Vec<usize> {
    let mut sizes = Vec::from_iter(list(session).iter().map(|centre| centre.nodes.len()));
    if sizes.is_empty() {
        sizes.push(present_nodes(session).len());
    }
    sizes.sort_unstable();
    sizes.reverse();
    sizes
}

/// The [`sizes`] after a [`spread`] over one, two and three data centres, as far as there are nodes
/// for them.
#[must_use]
pub fn presets(session: &Session) -> Vec<Vec<usize>> {
    let nodes = present_nodes(session).len();
    (1..=nodes.min(PRESET_CENTRES_MAX)).map(|count| even_sizes(nodes, count).collect()).collect()
}

/// The inputs that spread the nodes evenly, in their order, over so many data centres. Those that
/// exist keep their distances.
#[must_use]
pub fn spread(session: &Session, count: usize) -> Vec<Input> {
    let (mut nodes, mut before) = (present_nodes(session).into_iter(), list(session).into_iter());
    let sizes = even_sizes(nodes.len(), count);
    let centre = |(number, size)| DataCentre {
        number,
        nodes: nodes.by_ref().take(size).collect(),
        distances: before.next().map(|centre| centre.distances).unwrap_or_default(),
    };
    replace(session, (1..).zip(sizes).map(centre).collect())
}

fn even_sizes(nodes: usize, count: usize) -> impl Iterator<Item = usize> {
    (0..count).map(move |index| nodes / count + usize::from(index < nodes % count))
}

/// The inputs that move a node to the data centre with this number, or with `None` to a new one.
/// There are none if that would change nothing, or make too many.
#[must_use]
pub fn move_node(session: &Session, node: NodeId, target: Option<usize>) -> Vec<Input> {
    let mut centres = list(session);
    if centres.is_empty() {
        let nodes = present_nodes(session);
        centres.push(DataCentre { number: 1, nodes, distances: Vec::new() });
    }
    let own = centres.iter().find(|centre| centre.nodes.contains(&node));
    let stays = own.is_some_and(|own| target.map_or(own.nodes.len() == 1, |it| it == own.number));
    if stays || (target.is_none() && centres.len() == SITES_MAX) {
        return Vec::new();
    }
    centres.iter_mut().for_each(|centre| centre.nodes.retain(|other| *other != node));
    if let Some(centre) = centres.iter_mut().find(|centre| Some(centre.number) == target) {
        centre.nodes.push(node);
    } else {
        centres.push(DataCentre { number: SITES_MAX + 1, nodes: vec![node], distances: vec![] });
    }
    replace(session, centres)
}

/// The inputs that give a data centre these distances from others, which are named by number.
#[must_use]
pub fn set_distances(session: &Session, number: usize, new: &[(usize, SpanRange)]) -> Vec<Input> {
    let mut centres = list(session);
    for centre in &mut centres {
        for (other, distance) in (1..).zip(&mut centre.distances) {
            let ways = [(centre.number, other), (other, centre.number)];
            *distance =
                new.iter().find(|it| ways.contains(&(number, it.0))).map(|it| it.1).or(*distance);
        }
    }
    replace(session, centres)
}

/// The inputs that put all nodes into one network again.
#[must_use]
pub fn remove_all(session: &Session) -> Vec<Input> {
    replace(session, Vec::new())
}

/// The nodes that can be in a data centre: all but the spare ones.
#[must_use]
pub fn present_nodes(session: &Session) -> Vec<NodeId> {
    let absent = session.timeline().absent_nodes();
    let nodes = (0..).map(NodeId).take(session.timeline().nodes());
    nodes.filter(|node| !absent.contains(node)).collect()
}

/// The inputs after which there are these data centres. Spare nodes wait in the first one, and a
/// new one is as far away as the first two are apart.
fn replace(session: &Session, mut centres: Vec<DataCentre>) -> Vec<Input> {
    let set = |groups, time| Input::Override(Override::Latency(MessageScope::Groups(groups), time));
    let before = session.timeline().branch_run().play.distances().settings;
    let are_first = before.is_empty();
    let mut inputs = Vec::from_iter(before.into_iter().map(|(groups, _)| set(groups, None)));
    centres.retain(|centre| !centre.nodes.is_empty());
    if centres.len() < 2 {
        inputs.push(latency_without_centres(session));
        return inputs;
    }
    centres[0].nodes.extend(session.timeline().absent_nodes());
    centres.iter_mut().for_each(|centre| centre.nodes.sort_unstable());
    let usual = centres[0].distance_to(&centres[1]).unwrap_or(FIRST_DISTANCE);
    inputs.push(set(centres.iter().map(|centre| centre.nodes.clone()).collect(), Some(usual)));
    for (index, one) in centres.iter().enumerate() {
        for other in &centres[index + 1..] {
            if let Some(distance) = one.distance_to(other).filter(|distance| *distance != usual) {
                inputs.push(set(vec![one.nodes.clone(), other.nodes.clone()], Some(distance)));
            }
        }
    }
    inputs.extend(are_first.then_some(INSIDE));
    inputs
}

/// The input for the latency that the network had when it was last without data centres.
fn latency_without_centres(session: &Session) -> Input {
    let play = &session.timeline().branch_run().play;
    let mut distances = (*play.first_distances).clone();
    let mut latency = session.timeline().opened_scenario().network.latency_us;
    if !distances.settings.is_empty() {
        latency = Network::default().latency_us;
    }
    for scheduled in &play.run.inputs()[..play.run.view().inputs_done()] {
        distances.apply(&scheduled.input);
        if let faultline_sim::Input::Latency { min_us, max_us } = scheduled.input
            && distances.settings.is_empty()
        {
            latency = [min_us, max_us];
        }
    }
    Input::Latency { min_us: latency[0], max_us: latency[1] }
}
