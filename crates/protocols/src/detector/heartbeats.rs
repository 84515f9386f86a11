//! Heartbeats, and the suspicion of a node that sends none.

use super::message::Heartbeat;
use super::node_state::{Disk, Node, Peer, Timer};
use super::protocol_info::note;
use super::window::SamplingWindow;
use super::{Config, Detector};
use faultline_kernel::{Cx, NodeId, Note, ShortText, Span, SpanRange, Value};

/// Starts a node in a new generation, and begins to monitor all others.
pub(super) fn boot(disk: &Disk, cx: &mut impl Cx<Detector>) -> Node {
    let generation = disk.generation.saturating_add(1).max(cx.now().0);
    cx.save(generation);
    let window = SamplingWindow::new(cx.config());
    let suspicion_timeout = window.suspicion_timeout(cx.config());
    let peer = Peer {
        last_heartbeat: Heartbeat::default(),
        received_at: cx.now(),
        received_interval: 0,
        window,
        suspicion_timeout,
        was_late: false,
        suspected: false,
    };
    let peers = alloc::vec![peer; cx.config().nodes as usize];
    let heartbeat_interval = cx.config().heartbeat_interval;
    // The first heartbeat of another node may take a whole interval.
    for other in other_nodes(cx.me(), cx.config().nodes) {
        cx.set_timer(Timer::SilenceTimeout(other), suspicion_timeout + heartbeat_interval);
    }
    let first = cx.span(SpanRange::new(Span(1), heartbeat_interval));
    cx.set_timer(Timer::SendHeartbeat, first);
    Node {
        own_heartbeat: Heartbeat { generation, sequence: 0 },
        heartbeat_sent_at: cx.now(),
        intervals: 0,
        peers,
    }
}

fn other_nodes(me: NodeId, nodes: u32) -> impl Iterator<Item = NodeId> {
    (0..nodes).map(NodeId).filter(move |other| *other != me)
}

/// Sends the next heartbeat to every other node.
pub(super) fn send_heartbeats(node: &mut Node, cx: &mut impl Cx<Detector>) {
    let heartbeat_interval = cx.config().heartbeat_interval;
    node.intervals += u32::from(cx.now().since(node.heartbeat_sent_at) >= heartbeat_interval);
    node.heartbeat_sent_at = cx.now();
    node.own_heartbeat.sequence += 1;
    for other in other_nodes(cx.me(), cx.config().nodes) {
        cx.send(other, node.own_heartbeat);
    }
    cx.set_timer(Timer::SendHeartbeat, heartbeat_interval);
}

/// A heartbeat ends the silence of its sender, unless a newer one has arrived before.
pub(super) fn on_heartbeat(
    node: &mut Node,
    from: NodeId,
    heartbeat: Heartbeat,
    cx: &mut impl Cx<Detector>,
) {
    let peer = &mut node.peers[from.index()];
    let Config { accept_old, .. } = *cx.config();
    if heartbeat <= peer.last_heartbeat {
        let note = if accept_old { note::ACCEPTS_OLD } else { note::IGNORES_OLD };
        cx.note(|| Note::new(note, &[from.into(), heartbeat.sequence.into()]));
        if !accept_old {
            return;
        }
    }
    let silence = cx.now().since(peer.received_at);
    if heartbeat.generation != peer.last_heartbeat.generation {
        start_generation(peer, from, cx);
    } else {
        record_interval(peer, silence, cx.config());
        if peer.suspected {
            cx.note(|| Note::new(note::TRUSTS_AGAIN, &[from.into(), silence.into()]));
        }
    }
    peer.last_heartbeat = heartbeat;
    peer.received_at = cx.now();
    peer.received_interval = node.intervals;
    peer.suspected = false;
    peer.suspicion_timeout = peer.window.suspicion_timeout(cx.config());
    cx.set_timer(Timer::SilenceTimeout(from), peer.suspicion_timeout);
}

/// A node that has restarted may run on another machine, so its sampling window starts afresh.
fn start_generation(peer: &mut Peer, about: NodeId, cx: &mut impl Cx<Detector>) {
    if peer.last_heartbeat.generation > 0 {
        cx.note(|| Note::new(note::HAS_RESTARTED, &[about.into()]));
    }
    peer.window = SamplingWindow::new(cx.config());
    peer.was_late = false;
}

/// Puts an interval into the sampling window, unless it spans a failure: a long pause would make
/// the detector slow to notice the next crash (Akka's detector leaves it out for that reason).
///
/// If the next interval is as long again it is no failure any more. Heartbeats have become slower,
/// and the window has to follow.
pub(super) fn record_interval(peer: &mut Peer, interval: Span, config: &Config) {
    // Heartbeats that arrive together have waited together, while the receiver stood still.
    if interval == Span::ZERO && config.skip_failures {
        return;
    }
    let late = interval >= peer.suspicion_timeout;
    if !late || peer.was_late || !config.skip_failures {
        peer.window.push(interval, config);
    }
    peer.was_late = late;
}

/// A node has been silent for too long: longer than the fixed timeout, or until φ has reached its
/// threshold.
pub(super) fn on_silence_timeout(node: &mut Node, about: NodeId, cx: &mut impl Cx<Detector>) {
    let peer = &mut node.peers[about.index()];
    peer.suspected = true;
    let silence = cx.now().since(peer.received_at);
    let phi = peer.window.phi(silence, cx.config());
    let accrual = cx.config().accrual;
    cx.note(|| match accrual {
        true => {
            let args = [about.into(), silence.into(), Value::Label(format_thousandths(phi))];
            Note::new(note::SUSPECTS_BY_PHI, &args)
        }
        false => Note::new(note::SUSPECTS, &[about.into(), silence.into()]),
    });
}

/// Thousandths as a number with one decimal, rounded down.
pub(super) fn format_thousandths(number: u32) -> ShortText {
    ShortText::format(format_args!("{}.{}", number / 1_000, number % 1_000 / 100))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::test_helpers::{RecordingCx, default_config};
    use faultline_kernel::Time;

    const TWO: NodeId = NodeId(2);

    fn recording_cx(accrual: bool) -> RecordingCx<Detector> {
        RecordingCx::with(0, Config { accrual, ..default_config() })
    }

    fn heartbeat(sequence: u32) -> Heartbeat {
        Heartbeat { generation: 1, sequence }
    }

    fn receive(node: &mut Node, ms: u64, heartbeat: Heartbeat, cx: &mut RecordingCx<Detector>) {
        cx.now = Time(ms * 1_000);
        on_heartbeat(node, TWO, heartbeat, cx);
    }

    /// A node that has received a heartbeat every 100 ms for three seconds.
    fn after_regular_heartbeats(cx: &mut RecordingCx<Detector>) -> Node {
        let mut node = boot(&Disk::default(), cx);
        (1..=30).for_each(|sequence| {
            receive(&mut node, u64::from(sequence) * 100, heartbeat(sequence), cx);
        });
        node
    }

    #[test]
    fn a_heartbeat_goes_to_every_other_node_and_the_next_one_is_scheduled() {
        let mut cx = recording_cx(false);
        let mut node = boot(&Disk { generation: 4 }, &mut cx);
        assert_eq!(cx.saved, [5]);
        send_heartbeats(&mut node, &mut cx);
        let sent = [1, 2, 3].map(|to| (NodeId(to), Heartbeat { generation: 5, sequence: 1 }));
        assert_eq!(cx.sent, sent);
        assert_eq!(cx.timers.last(), Some(&(Timer::SendHeartbeat, Some(Span::millis(100)))));
    }

    #[test]
    fn a_silent_node_is_suspected_until_its_next_heartbeat() {
        let mut cx = recording_cx(false);
        let mut node = boot(&Disk::default(), &mut cx);
        receive(&mut node, 100, heartbeat(1), &mut cx);
        assert_eq!(cx.timers.last(), Some(&(Timer::SilenceTimeout(TWO), Some(Span::millis(250)))));
        on_silence_timeout(&mut node, TWO, &mut cx);
        assert!(node.peers[2].suspected);
        receive(&mut node, 400, heartbeat(2), &mut cx);
        assert!(!node.peers[2].suspected);
        assert_eq!(cx.noted, [note::SUSPECTS, note::TRUSTS_AGAIN]);
    }

    #[test]
    fn an_old_heartbeat_does_not_end_a_silence() {
        let mut cx = recording_cx(false);
        let mut node = boot(&Disk::default(), &mut cx);
        receive(&mut node, 100, heartbeat(2), &mut cx);
        on_silence_timeout(&mut node, TWO, &mut cx);
        let before = node.clone();
        for old in [1, 2] {
            receive(&mut node, 500, heartbeat(old), &mut cx);
            assert_eq!(node, before);
        }
        cx.config.accept_old = true;
        receive(&mut node, 500, heartbeat(1), &mut cx);
        assert!(!node.peers[2].suspected, "broken on purpose");
    }

    #[test]
    fn a_node_that_restarts_with_a_new_disk_is_trusted_at_its_first_heartbeat() {
        let mut cx = recording_cx(true);
        let mut node = after_regular_heartbeats(&mut cx);
        on_silence_timeout(&mut node, TWO, &mut cx);
        cx.clear();
        let mut restarted = RecordingCx::with(2, default_config());
        restarted.now = Time(6_000_000);
        let generation = boot(&Disk::default(), &mut restarted).own_heartbeat.generation;
        receive(&mut node, 6_050, Heartbeat { generation, sequence: 1 }, &mut cx);
        assert!(!node.peers[2].suspected);
        assert_eq!(cx.noted, [note::HAS_RESTARTED], "it was suspected rightly");
        assert_eq!(node.peers[2].window, SamplingWindow::new(&cx.config), "it starts afresh");
    }

    #[test]
    fn phi_adapts_to_the_usual_silence() {
        let mut cx = recording_cx(true);
        let mut node = after_regular_heartbeats(&mut cx);
        let regular = node.peers[2].suspicion_timeout;
        assert!(regular < SamplingWindow::new(&cx.config).suspicion_timeout(&cx.config));
        for sequence in 40..80 {
            let late = u64::from(sequence % 2) * 50;
            receive(&mut node, u64::from(sequence) * 100 + late, heartbeat(sequence), &mut cx);
        }
        assert!(node.peers[2].suspicion_timeout > Span(regular.0 * 2));
    }

    #[test]
    fn a_pause_of_the_sender_does_not_delay_the_next_suspicion() {
        for (skip_failures, acceptable_pause) in [(true, 0), (true, 2_000), (false, 0)] {
            let mut cx = recording_cx(true);
            cx.config.skip_failures = skip_failures;
            cx.config.acceptable_pause = Span::millis(acceptable_pause);
            let mut node = after_regular_heartbeats(&mut cx);
            let before = node.peers[2].suspicion_timeout;
            receive(&mut node, 8_000, heartbeat(31), &mut cx);
            let after = node.peers[2].suspicion_timeout;
            assert_eq!(after == before, skip_failures, "the paper remembers every interval");
            assert!(before >= cx.config.acceptable_pause);
        }
    }

    #[test]
    fn a_pause_of_the_receiver_does_not_change_what_is_usual() {
        let mut cx = recording_cx(true);
        let mut node = after_regular_heartbeats(&mut cx);
        let before = node.peers[2].suspicion_timeout;
        (31..80).for_each(|sequence| receive(&mut node, 8_000, heartbeat(sequence), &mut cx));
        assert_eq!(node.peers[2].suspicion_timeout, before);
    }

    #[test]
    fn heartbeats_that_stay_slow_become_usual() {
        let mut cx = recording_cx(true);
        let mut node = after_regular_heartbeats(&mut cx);
        (1..=30).for_each(|beat: u32| {
            receive(&mut node, 3_000 + u64::from(beat) * 400, heartbeat(30 + beat), &mut cx);
        });
        let timeout = node.peers[2].suspicion_timeout;
        assert!((Span::millis(401)..Span::millis(500)).contains(&timeout), "{timeout}");
    }
}
