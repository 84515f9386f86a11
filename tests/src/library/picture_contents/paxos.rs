//! The pictures of Paxos, Multi-Paxos and Fast Paxos.

use crate::library::pictures::{go_to, outlines, picture_at, texts};
use crate::support::random_commands::open;
use crate::support::reading::at_step;
use faultline_kernel::{NodeId, Time};
use faultline_picture::{Picture, Point, Rect, Shape, Subject};
use faultline_scenario::{Scenario, library_scenario};
use faultline_session::{Session, describe};
use serde_json::json;

const LAPTOP: Point = Point::new(900.0, 520.0);

/// The run of a story without its steps and places, in one of the views.
fn focused(protocol: &str, story: &str, focus: &str, change: impl Fn(&mut Scenario)) -> Session {
    let scenario = library_scenario(protocol, story).expect("it is there");
    let mut written = serde_json::to_value(scenario).expect("it can be written");
    (written["focus"], written["steps"], written["places"]) = (json!(focus), json!([]), json!({}));
    let mut scenario: Scenario = serde_json::from_value(written).expect("it can be read");
    change(&mut scenario);
    open(&scenario)
}

pub(super) fn focused_at(protocol: &str, story: &str, focus: &str, time_us: u64) -> Picture {
    let mut session = focused(protocol, story, focus, |_| {});
    go_to(&mut session, Time(time_us));
    describe::picture(&session, LAPTOP)
}

fn counts<const N: usize>(picture: &Picture, words: [&str; N]) -> [usize; N] {
    let all = texts(picture, |it| matches!(it, Subject::Figure | Subject::InFigure(_)));
    words.map(|word| all.iter().filter(|it| it.replace('\u{a0}', " ") == word).count())
}

/// The texts in the row or on the lane of `n1`, `n2` and so on.
fn row(picture: &Picture, number: u32) -> Vec<&str> {
    texts(picture, |it| it == Subject::InFigure(NodeId(number - 1)))
}

/// The numbers of the nodes within each area. One that skips a node is drawn in pieces.
fn areas(picture: &Picture) -> Vec<Vec<u32>> {
    let members = |line: &[Point]| {
        let is_within = |it: &(NodeId, Rect, f32)| {
            // A ray from within crosses the line an odd number of times, even where that bends.
            let Point { x, y } = it.1.centre();
            let is_crossed = |two: &&[Point]| {
                let (from, to) = (two[0], two[1]);
                (from.y > y) != (to.y > y)
                    && x < from.x + (to.x - from.x) * (y - from.y) / (to.y - from.y)
            };
            line.windows(2).filter(is_crossed).count() % 2 == 1
        };
        outlines(picture).iter().filter(|it| is_within(it)).map(|it| it.0.0 + 1).collect()
    };
    let figure = picture.marks.iter().filter(|mark| mark.subject == Subject::Figure);
    let area = |shapes: &[Shape]| -> Vec<u32> {
        let is_within = |node| {
            shapes.iter().any(|it| matches!(it, Shape::Box(piece, ..) if piece.encloses(node)))
        };
        match shapes {
            [Shape::Path(line, paint)] if paint.fill.is_some() => members(line),
            _ => {
                outlines(picture).iter().filter(|it| is_within(it.1)).map(|it| it.0.0 + 1).collect()
            }
        }
    };
    figure.map(|mark| area(&mark.shapes)).filter(|nodes| !nodes.is_empty()).collect()
}

/// The left and right end of each bar of a node with these words.
fn bars(picture: &Picture, number: u32, words: &str) -> Vec<[f32; 2]> {
    let own = picture.marks.iter().filter(|it| it.subject == Subject::InFigure(NodeId(number - 1)));
    let ends = |shapes: &[Shape]| match shapes {
        [Shape::Box(bar, ..), _, .., Shape::Text(_, text, ..)]
            if text.replace('\u{a0}', " ") == words =>
        {
            Some([bar.left, bar.right])
        }
        _ => None,
    };
    own.filter_map(|mark| ends(&mark.shapes)).collect()
}

#[test]
fn the_table_shows_what_a_promise_reports_and_in_which_ballot_a_value_is_chosen() {
    let mut session = focused("paxos", "adopted-value", "ballots", |_| {});
    go_to(&mut session, Time(167_000));
    let before = describe::picture(&session, LAPTOP);
    let messages = texts(&before, |it| matches!(it, Subject::Message(_)));
    assert!(messages.contains(&"Promise 2, reports 1: blue"), "{messages:?}");
    assert_eq!(row(&before, 3), ["Acceptor 1", "blue", "reports", "blue"]);
    assert_eq!(counts(&before, ["ballot 2", "blue chosen"]), [1, 0]);
    go_to(&mut session, Time(196_000));
    let words = ["blue", "ballot 2", "blue chosen"];
    assert_eq!(counts(&describe::picture(&session, LAPTOP), words), [5, 1, 1]);
}

#[test]
fn a_forgotten_promise_is_marked() {
    for (focus, word) in [("timeline", "no promise"), ("votes", "forgotten")] {
        let mut session = focused("multipaxos", "forgotten-promise", focus, |_| {});
        go_to(&mut session, Time(330_000));
        assert_eq!(counts(&describe::picture(&session, LAPTOP), [word]), [1]);
    }
    let words = ["will refuse", "forgotten", "promised 4"];
    for (time_us, count) in [(391_000, [1, 0, 1]), (403_500, [0, 1, 1]), (493_300, [0, 0, 1])] {
        let picture = picture_at("fastpaxos", "forgotten-promise", time_us);
        assert_eq!(counts(&picture, words), count, "at {time_us}");
    }
}

#[test]
fn an_acceptor_that_forgets_its_promise_is_in_two_majorities() {
    let picture = picture_at("paxos", "forgotten-promise", 310_000);
    let card = texts(&picture, |it| it == Subject::Node(NodeId(2)));
    assert!(["2, forgotten", "red", "blue in 1"].iter().all(|it| card.contains(it)), "{card:?}");
    assert_eq!(areas(&picture), [[3, 4], [3, 5]]);
}

#[test]
fn a_proposer_adopts_what_the_unheard_acceptor_may_have_chosen() {
    let picture = picture_at("paxos", "adopted-value", 179_000);
    let card = texts(&picture, |it| it == Subject::Node(NodeId(1)));
    assert!(
        ["wants", "red", "proposes", "blue, ballot 2"].iter().all(|it| card.contains(it)),
        "{card:?}"
    );
    assert!(texts(&picture, |it| it == Subject::Node(NodeId(3))).contains(&"not heard in time"));
    assert_eq!(areas(&picture), [[3, 4]]);
    let witness = texts(&picture, |it| it == Subject::Node(NodeId(2)));
    assert!(
        ["blue, ballot 1", "reported blue"].iter().all(|it| witness.contains(it)),
        "{witness:?}"
    );
}

#[test]
fn the_table_keeps_the_promises_until_a_proposal_is_answered() {
    let picture = picture_at("paxos", "shared-ballot", 83_000);
    assert_eq!(counts(&picture, ["promised to"]), [6]);
}

#[test]
fn two_values_of_one_ballot_are_chosen_side_by_side() {
    let picture = picture_at("paxos", "shared-ballot", 91_000);
    assert_eq!(counts(&picture, ["ballot 1", "blue chosen", "red chosen"]), [2, 1, 1]);
}

#[test]
fn the_first_column_of_the_table_stays_while_others_are_added() {
    let heading = |time_us| {
        let picture = picture_at("paxos", "ignored-report", time_us);
        let figure = picture.marks.iter().filter(|mark| mark.subject == Subject::Figure);
        let place = figure.flat_map(|mark| &mark.shapes).find_map(|shape| match shape {
            Shape::Text(at, text, ..) if text.replace('\u{a0}', " ") == "ballot 1" => {
                Some(at.centre())
            }
            _ => None,
        });
        place.expect("the table has ballot 1")
    };
    for time_us in [186_000, 198_000, 210_000, 231_000] {
        assert_eq!(heading(time_us), heading(101_000), "at {time_us}");
    }
}

#[test]
fn a_server_with_all_roles_has_a_row_for_each_and_ballots_of_its_own() {
    let picture = picture_at("paxos", "shared-nodes", 61_000);
    let card = texts(&picture, |it| it == Subject::Node(NodeId(2)));
    let wanted = ["ballots 3, 6, 9 …", "proposer", "acceptor", "learner"];
    assert!(wanted.iter().all(|it| card.contains(it)), "{card:?}");
}

#[test]
fn a_vote_that_no_disk_has_yet_chooses_nothing() {
    let slow_disks = |scenario: &mut Scenario| scenario.network.disk_us = [40_000; 2];
    let mut session = focused("paxos", "two-phases", "quorums", slow_disks);
    let mut seen = [false; 2];
    for millis in (0..400).step_by(5) {
        go_to(&mut session, Time(millis * 1_000));
        let picture = describe::picture(&session, LAPTOP);
        let on_cards = texts(&picture, |it| matches!(it, Subject::Node(NodeId(2..=4))));
        let saved = on_cards.iter().filter(|text| **text == "blue, ballot 1").count();
        let is_chosen = counts(&picture, ["chose blue in ballot 1"]) == [1];
        assert!(saved >= 2 || !is_chosen, "at {millis} ms");
        seen[usize::from(is_chosen)] = true;
    }
    assert_eq!(seen, [true; 2]);
}

#[test]
fn a_value_is_chosen_with_the_vote_that_completes_a_majority() {
    for (time_us, count) in [(87_394, 0), (87_395, 1)] {
        let picture = picture_at("paxos", "two-phases", time_us);
        assert_eq!(counts(&picture, ["Phase 1", "2 of 3: blue is chosen"]), [1, count]);
    }
}

#[test]
fn a_duel_has_promises_and_refusals_and_no_vote() {
    let picture = picture_at("paxos", "duelling-proposers", 102_000);
    let words = ["promised 2", "blue refused", "red refused", "accepted blue", "accepted red"];
    assert_eq!(counts(&picture, words), [1, 1, 1, 0, 0]);
}

#[test]
fn the_random_part_of_a_wait_is_a_bar_of_its_own() {
    let picture = picture_at("paxos", "duel-ended", 162_000);
    assert_eq!(counts(&picture, ["waits 5 ms", "waits 9 ms"]), [1, 1]);
}

#[test]
fn a_log_says_what_a_new_leader_has_found_for_each_slot() {
    for (time_us, count) in [(256_000, [0, 0]), (276_000, [1, 1])] {
        let picture = picture_at("multipaxos", "new-leader-holes", time_us);
        assert_eq!(counts(&picture, ["nothing reported", "z=3 reported"]), count);
    }
}

#[test]
fn a_slot_keeps_the_votes_of_each_ballot() {
    let picture = picture_at("multipaxos", "ignored-report", 272_000);
    assert_eq!(counts(&picture, ["x=1 chosen", "ignored", "x=2 chosen"]), [1, 2, 1]);
}

#[test]
fn a_read_from_memory_says_if_a_newer_value_is_chosen() {
    let words = ["read returns 1", "read returns 1, but x=2"];
    for (story, time_us, count) in [("lease", 180_000, [1, 0]), ("broken-lease", 360_000, [0, 1])] {
        let picture = picture_at("multipaxos", story, time_us);
        assert_eq!(counts(&picture, words), count, "{story}");
    }
}

#[test]
fn a_leader_counts_only_the_servers_that_it_still_reaches() {
    let picture = picture_at("multipaxos", "lost-lease", 290_000);
    let words = ["reached by n1: 2 of 5, too few", "their leases are running out"];
    assert_eq!(counts(&picture, words), [1, 1]);
}

#[test]
fn two_values_race_to_each_acceptor_in_a_shared_round() {
    let words = ["round 2", "red or blue?", "red chosen"];
    for (time_us, count) in [(340_500, [1, 5, 0]), (370_000, [1, 0, 1])] {
        let picture = picture_at("fastpaxos", "shared-round", time_us);
        assert_eq!(counts(&picture, words), count, "at {time_us}");
    }
}

#[test]
fn phase_1_has_one_band_however_many_slots_follow() {
    let words = ["Phase 1, once", "Phase 2: slot 1", "Phase 2: slots 2 to 3"];
    for (time_us, count) in [(52_000, [1, 0, 0]), (300_207, [1, 1, 1])] {
        let picture = picture_at("multipaxos", "one-leader", time_us);
        assert_eq!(counts(&picture, words), count, "at {time_us}");
    }
}

#[test]
fn the_first_refusal_of_a_proposal_names_the_promise() {
    let mut session = focused("paxos", "stale-accept", "timeline", |_| {});
    go_to(&mut session, Time(312_000));
    assert_eq!(counts(&describe::picture(&session, LAPTOP), ["blue refused: promised 2"]), [1]);
}

#[test]
fn different_proposals_end_in_one_decision_of_the_servers_that_run() {
    let picture = picture_at("paxos", "one-decision", 150_000);
    let words = ["proposes blue", "proposes red", "proposes green", "decides green"];
    assert_eq!(counts(&picture, words), [2, 1, 1, 4]);
}

#[test]
fn the_arrows_of_rival_leaders_name_their_ballots() {
    let picture = picture_at("paxos", "duel-led", 86_000);
    let all = texts(&picture, |_| true);
    assert!(["Prepare 2", "Accept 1: blue"].iter().all(|it| all.contains(it)), "{all:?}");
}

#[test]
fn a_duel_of_leaders_lasts_while_one_does_not_hear_the_other() {
    let words = ["two leaders", "one leader"];
    for (time_us, count) in [(49_000, [0, 0]), (166_000, [1, 0]), (258_000, [1, 1])] {
        let picture = picture_at("paxos", "duel-led", time_us);
        assert_eq!(counts(&picture, words), count, "at {time_us}");
    }
}

#[test]
fn of_many_cut_links_a_step_shows_those_that_it_points_at() {
    let scenario = library_scenario("fastpaxos", "bare-majority").expect("it is there");
    let mut session = open(&scenario);
    session.tell_story();
    go_to(&mut session, Time(110_000));
    for (time_us, count) in [(124_000, 9), (125_000, 2)] {
        go_to(&mut session, Time(time_us));
        let picture = describe::picture(&session, LAPTOP);
        let links = picture.marks.iter().filter(|it| matches!(it.subject, Subject::Link(..)));
        let crosses = links.flat_map(|it| &it.shapes).filter(|it| matches!(it, Shape::Sign(..)));
        assert_eq!(crosses.count(), count, "at {time_us}");
    }
}

#[test]
fn quorums_overlap_unless_they_are_too_small() {
    let cases: [(_, _, _, [&[u32]; 2]); 5] = [
        ("paxos", "acceptor-crash", 390_000, [&[3, 4], &[3, 5]]),
        ("paxos", "quorums-wrong", 99_700, [&[3, 4], &[5, 6]]),
        ("multipaxos", "moved-server", 330_000, [&[1, 2, 3], &[3, 4, 5]]),
        ("multipaxos", "quorums-right", 468_000, [&[1, 2], &[2, 3, 4, 5]]),
        ("multipaxos", "quorums-wrong", 134_000, [&[1, 2], &[3, 4]]),
    ];
    for (protocol, story, time_us, quorums) in cases {
        let picture = picture_at(protocol, story, time_us);
        assert_eq!(areas(&picture), quorums, "{protocol}/{story}");
        if protocol == "paxos" {
            // The graph's second area has all who have promised, also if they were not counted.
            let graph = focused_at(protocol, story, "", time_us);
            assert_eq!(areas(&graph)[0], quorums[0], "{story}");
            assert!(quorums[1].iter().all(|node| areas(&graph)[1].contains(node)), "{story}");
        }
    }
}

#[test]
fn logs_have_gaps_until_a_new_leader_fills_them() {
    let before = picture_at("multipaxos", "new-leader-holes", 172_670);
    assert_eq!(counts(&before, ["gap", "no-op"]), [2, 0]);
    let story = library_scenario("multipaxos", "new-leader-holes").expect("it is there");
    let mut session = open(&story);
    session.tell_story();
    go_to(&mut session, story.steps.last().expect("it has steps").at_us);
    assert_eq!(counts(&describe::picture(&session, LAPTOP), ["gap", "no-op"]), [0, 5]);
}

#[test]
fn a_log_says_what_became_of_a_repeated_request() {
    for (story, count) in [("asked-twice", [1, 0]), ("applied-twice", [0, 1])] {
        let picture = picture_at("multipaxos", story, 340_000);
        assert_eq!(counts(&picture, ["skipped: still x=2", "applied again: x=1"]), count);
    }
}

#[test]
fn a_server_shows_its_values_beside_the_last_request_that_it_has_applied() {
    let picture = picture_at("multipaxos", "asked-twice", 402_000);
    let card = texts(&picture, |it| it == Subject::Node(NodeId(1)));
    assert!(["x=2", "request 1"].iter().all(|it| card.contains(it)), "{card:?}");
}

#[test]
fn a_late_accept_names_its_ballot_and_nothing_is_drawn_to_its_crashed_sender() {
    for time_us in [244_518, 371_000] {
        let picture = picture_at("multipaxos", "stale-accept", time_us);
        let all = texts(&picture, |_| true);
        let has = |words| all.iter().any(|it| it.replace('\u{a0}', " ") == words);
        assert!(has("Accept x=1, ballot 1") && !has("lost"), "at {time_us}: {all:?}");
    }
}

#[test]
fn a_lease_outlasts_its_grant_only_if_a_clock_is_too_fast() {
    let fast = picture_at("multipaxos", "lease-fast-clocks", 310_000);
    assert!(bars(&fast, 1, "lease")[0][1] > bars(&fast, 2, "800 ms ran out in 70 ms")[0][1]);
    assert_eq!(counts(&fast, ["two leases"]), [1]);
    let safe = picture_at("multipaxos", "lease", 320_000);
    let (held, granted) = (bars(&safe, 1, "lease"), bars(&safe, 2, "lease to n1"));
    assert!(!held.is_empty() && held.iter().all(|bar| bar[1] < granted[0][1]));
}

#[test]
fn three_votes_choose_a_value_in_a_classic_round_and_not_in_a_fast_one() {
    let mut session = focused("fastpaxos", "collision", "rounds", |_| {});
    for (time_us, count) in [(92_600, [3, 2, 0]), (118_900, [6, 2, 1])] {
        go_to(&mut session, Time(time_us));
        assert_eq!(
            counts(&describe::picture(&session, LAPTOP), ["red", "blue", "red chosen"]),
            count
        );
    }
}

#[test]
fn a_collision_doubles_the_message_delays() {
    for (story, count) in [("fast-round", [1, 0]), ("collision", [1, 1])] {
        let picture = picture_at("fastpaxos", story, 143_000);
        assert_eq!(counts(&picture, ["delay 2", "delay 4"]), count);
    }
}

#[test]
fn a_coordinator_counts_the_unheard_acceptors_for_each_value() {
    let words = ["not heard", "red: at most 4", "blue: at most 4", "maybe chosen", "ruled out"];
    for (story, count) in [("recovery", [4, 1, 0, 1, 1]), ("bare-majority", [4, 0, 1, 2, 0])] {
        let picture = picture_at("fastpaxos", story, 381_000);
        assert_eq!(counts(&picture, words), count, "{story}");
    }
}

#[test]
fn eleven_nodes_keep_their_names_above_the_table_on_a_phone() {
    let mut session = focused("fastpaxos", "one-vote", "rounds", |_| {});
    go_to(&mut session, Time(950_000));
    let picture = describe::picture(&session, Point::new(390.0, 440.0));
    assert!(texts(&picture, |it| it == Subject::Node(NodeId(2))).contains(&"Coordinator 3"));
    assert_eq!(counts(&picture, ["blue chosen"]), [1]);
}

#[test]
fn an_acceptor_says_what_it_has_promised_and_accepted_unless_a_table_does() {
    for focus in ["", "quorums", "timeline", "duel", "ballots"] {
        let picture = focused_at("paxos", "two-phases", focus, 100_000);
        let card = texts(&picture, |it| it == Subject::Node(NodeId(2)));
        assert!(card.contains(&"ballot 1"), "{focus}: {card:?}");
        // The head of a lane may have space only for the short form.
        let has_vote = card.contains(&"blue, ballot 1") || card.contains(&"blue in 1");
        assert_eq!(has_vote, focus != "ballots", "{focus}: {card:?}");
    }
}

#[test]
fn a_shortened_row_keeps_a_hidden_ballot_hidden() {
    let text = "paxos proposers P Q, acceptors A B C\nhide ballots\n\
                propose blue at P\nAccept only to A\n\
                propose green at Q\nPrepare to A is lost\n> Green replaces blue.";
    let scenario = faultline_scenario::script::play(text).into_scenario().unwrap();
    let picture = describe::picture(&at_step(&scenario, 0), Point::new(390.0, 440.0));
    let shown = texts(&picture, |it| it == Subject::Node(NodeId(2)));
    assert!(shown.ends_with(&["green"]), "{shown:?}");
}
