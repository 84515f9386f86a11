//! Every other wording of a rule gets its known outcome from the searches.

use crate::parallel::for_each_on_all_cores;
use crate::support::iterations::{IS_FULL, iterations};
use faultline_analysis::chaos::random_scenario;
use faultline_analysis::explore::{Answer, PAGE_BYTES_MAX, Question, Search, questions};
use faultline_ask::changes::Verdict::{self, BreaksSafety, NothingFound, StopsProgress};
use faultline_ask::changes::{Finding, Inquiry, change, changes};
use faultline_explain::why::{AlgorithmLine, algorithm_lines};
use faultline_kernel::Time;
use faultline_scenario::{Scenario, link, protocols};
use faultline_session::{HeadlessRun, Session};
use faultline_sim::EventKind;
use std::collections::BTreeSet;

/// A comment names the exam question that asks about the change.
pub(crate) const EXPECTED: &[(&str, &str, Verdict)] = &[
    ("raft", "forget_vote", BreaksSafety), // Ongaro’s Raft quiz, 6a
    ("raft", "skip_up_to_date", BreaksSafety), // MIT 2022 I 7
    ("raft", "skip_consistency", BreaksSafety),
    ("raft", "truncate_always", BreaksSafety), // MIT 2020, Raft 2
    ("raft", "answer_before_saving", BreaksSafety), // MIT 2023 I 5
    ("raft", "commit_older_terms", BreaksSafety),
    ("raft", "apply_duplicates", BreaksSafety),
    ("raft", "stale_reads", BreaksSafety), // MIT 2015 I 12
    ("raft", "compare_length", BreaksSafety),
    ("raft", "commit_alone", BreaksSafety),    // MIT 2017 I 7
    ("raft", "match_own_log", BreaksSafety),   // MIT 2016 I 7
    ("raft", "term_from_log", BreaksSafety),   // MIT 2020, Raft 1
    ("raft", "save_vote_first", BreaksSafety), // MIT 2023 I 6
    ("raft", "snapshot_clears_log", BreaksSafety), // MIT 2022 I 8
    ("raft", "use_old_replies", BreaksSafety), // MIT 2016 I 6
    ("raft", "append_clears_vote", BreaksSafety), // MIT 2024 I 11
    ("raft", "keep_leading", BreaksSafety),
    ("raft", "need_longer_log", StopsProgress), // MIT 2018 I 5
    ("raft", "need_all_votes", StopsProgress),
    ("raft", "commit_on_all", StopsProgress), // MIT 2017 I 6
    ("raft", "stop_at_old_term", StopsProgress), // MIT 2024 I 10
    ("raft", "leave_at_once", StopsProgress), // Ongaro’s Raft quiz, 8
    ("raft", "skip_no_op", StopsProgress),    // Raft §8
    ("raft", "back_up_by_one", NothingFound),
    ("raft", "ignore_old_requests", NothingFound),
    ("raft", "refuse_repeats", NothingFound),
    ("paxos", "share_ballots", BreaksSafety),
    ("paxos", "ignore_accepted", BreaksSafety), // MIT 2010 II 6
    ("paxos", "forget_promise", BreaksSafety),
    ("paxos", "omit_report", BreaksSafety), // MIT 2007 II 9
    ("paxos", "adopt_last", BreaksSafety),  // MIT 2010 II 7
    ("paxos", "adopt_any", BreaksSafety),   // MIT 2012 II 9
    ("paxos", "accept_keeps_promise", BreaksSafety), // Ongaro’s Paxos quiz, 7
    ("paxos", "restart_ballots", BreaksSafety), // Ongaro’s Paxos quiz, 6
    ("paxos", "restore_one_ballot", BreaksSafety), // MIT 2014 I 6
    ("paxos", "accept_always", BreaksSafety),
    ("paxos", "count_old_promises", BreaksSafety),
    ("paxos", "half_both", BreaksSafety),        // MIT 2007 II 7
    ("paxos", "id_before_round", StopsProgress), // Ongaro’s Paxos quiz, 5
    ("paxos", "accept_only_higher", StopsProgress),
    ("paxos", "half_promise", NothingFound), // MIT 2007 II 7
    ("paxos", "half_accept", NothingFound),  // MIT 2007 II 7
    ("paxos", "promise_only_higher", NothingFound),
    ("paxos", "accept_only_promised", NothingFound),
    ("paxos", "ignore_refusals", NothingFound),
];

/// Without the feature `full`, this change stands for all that are safe in the searches of safety,
/// and those that only the last searches find are left out.
const SAFE_EXAMPLE: &str = "promise_only_higher";
const SLOW: [&str; 2] = ["save_vote_first", "snapshot_clears_log"];

/// Changes of Paxos, each with a harmless one together with which no violation is found.
const DEPENDENT: [(&str, &str); 3] = [
    ("share_ballots", "promise_only_higher"),
    ("restart_ballots", "promise_only_higher"),
    ("accept_keeps_promise", "accept_only_promised"),
];

fn play(story: &Scenario) -> HeadlessRun {
    let shared = link::decode(&link::encode(story)).expect("its link opens");
    HeadlessRun::of(&shared, story.steps.last().expect("it is a story").at_us).expect("it plays")
}

/// Whether a client's request leads to a decision in the second half of the run.
fn serves_clients(story: &Scenario) -> bool {
    let (run, half) = (play(story), Time(story.default_end().0 / 2));
    let notes = run.log().iter_from(0).filter(|it| it.kind() == EventKind::Note && it.time > half);
    let mut ids = notes.map(|note| run.about().notes[usize::from(note.subkind())].id);
    ids.any(|id| ["commits", "reads", "learns", "knows-already"].contains(&id))
}

fn assert_is_shown(id: &str, finding: &Finding) {
    for text in finding
        .steps
        .iter()
        .chain(&finding.scope)
        .chain(&finding.cluster)
        .chain([&finding.sentence])
    {
        let is_wrong = text.contains("ask-change") || text.contains("could not be finished");
        assert!(!text.is_empty() && !is_wrong, "{id}: {text}");
    }
    assert_eq!(finding.run.is_none(), finding.verdict == NothingFound, "{id}");
    let Some(story) = &finding.run else { return };
    let chosen = |scenario: &Scenario| -> Vec<&str> {
        algorithm_lines(scenario).iter().filter_map(AlgorithmLine::chosen).map(|it| it.id).collect()
    };
    assert_eq!(chosen(story), [id]);
    let members = play(story).members().to_vec();
    let voters = members.iter().filter(|it| ["server", "acceptor"].contains(&it.class)).count();
    assert!(finding.cluster[0].contains(&format!("with {voters} ")), "{id}: {:?}", finding.cluster);
    assert!(story.has_premise(), "{id}");
    if finding.verdict == BreaksSafety {
        let run = play(story);
        assert!(run.broken(0..run.log().len()).any(|it| Some(it.property) == finding.property));
        Session::open(finding.puzzle.clone().expect(id)).expect(id);
        return;
    }
    let original = finding.original.as_ref().expect(id);
    assert_eq!((&original.inputs, chosen(original)), (&story.inputs, Vec::new()));
    assert!(serves_clients(original) && !serves_clients(story), "{id}");
}

#[test]
fn every_change_has_an_expected_outcome_and_a_text() {
    let all: Vec<_> = protocols().flat_map(|(about, _)| changes(about.id)).collect();
    let offered: BTreeSet<_> = all.iter().map(|it| (it.protocol, it.id)).collect();
    assert_eq!(offered, EXPECTED.iter().map(|it| (it.0, it.1)).collect());
    assert!(all.iter().all(|it| !it.text.contains("-wording-") && it.text != it.original));
    let error = change("raft", "commit_alon").expect_err("it is mistyped");
    assert!(error.to_string().contains("commit_alone"), "{error}");
    assert!(change("echo", "commit_alone").is_err());
}

#[test]
fn the_searches_give_each_change_its_known_outcome_with_a_run_that_shows_it() {
    for_each_on_all_cores(EXPECTED, |&(protocol, id, expected)| {
        let change = change(protocol, id).expect(id);
        let is_whole = cfg!(feature = "full") || id == SAFE_EXAMPLE;
        if !is_whole && SLOW.contains(&id) {
            return;
        }
        let inquiry = match is_whole || expected == BreaksSafety {
            true => Inquiry::start(&change),
            false => Inquiry::start_for(&change, StopsProgress),
        };
        let finding = inquiry.expect(id).finish();
        assert_eq!(finding.verdict, expected, "{id}: {:?}", finding.steps);
        assert_is_shown(id, &finding);
    });
}

#[test]
fn a_standstill_names_the_cluster_and_the_reads_that_it_needs() {
    let found = |id| {
        let change = change("raft", id).expect(id);
        Inquiry::start_for(&change, StopsProgress).expect(id).finish()
    };
    let removal = found("leave_at_once").cluster.concat();
    assert!(removal.contains("2 servers") && removal.contains("without joint consensus"));
    assert!(found("need_all_votes").cluster.concat().contains("stays down"));
    // Reads through the log are tried before, and the problem `raft-changed-rule` relies on them.
    let reads = found("skip_no_op");
    assert_is_shown("skip_no_op", &reads);
    assert_eq!(reads.run.expect("a read waits").config["read_mode"], 1);
    assert!(reads.cluster.concat().contains("read index"));
}

#[test]
fn a_verdict_that_depends_on_another_rule_says_so_and_is_right_about_it() {
    let pairs = &DEPENDENT[..if IS_FULL { DEPENDENT.len() } else { 1 }];
    for_each_on_all_cores(pairs, |&(id, other)| {
        let mut both = change("paxos", id).expect(id);
        both.knobs.push((other, 1));
        let finding = Inquiry::start_for(&both, BreaksSafety).expect(id).finish();
        assert_eq!(finding.verdict, NothingFound, "{id}: {:?}", finding.steps);
        assert!(finding.remark.is_some_and(|remark| remark.contains(other)), "{id}");
    });
}

#[test]
fn the_other_changes_of_paxos_also_break_safety_with_the_acceptor_of_the_paper() {
    for_each_on_all_cores(EXPECTED, |&(protocol, id, expected)| {
        let is_dependent = DEPENDENT.contains(&(id, "promise_only_higher"));
        if (protocol, expected) == ("paxos", BreaksSafety) && !is_dependent {
            let mut both = change(protocol, id).expect(id);
            both.knobs.push(("promise_only_higher", 1));
            let finding = Inquiry::start_for(&both, BreaksSafety).expect(id).finish();
            assert_eq!(finding.verdict, BreaksSafety, "{id}");
        }
    });
}

#[test]
fn under_random_faults_no_change_panics_and_a_safe_one_stays_safe() {
    let end = Time(2_000_000);
    for_each_on_all_cores(EXPECTED, |&(protocol, id, expected)| {
        let mut start = Scenario::plain(protocol, 1).expect("it exists");
        let knobs = change(protocol, id).expect(id).knobs;
        start.config.extend(knobs.into_iter().map(|(knob, value)| (knob.to_owned(), value)));
        for seed in 0..iterations("FAULTLINE_SEEDS", 30) {
            let scenario = random_scenario(&start, seed, end).expect(id);
            let run = HeadlessRun::of(&scenario, end).expect(id);
            let mut broken = run.broken(0..run.log().len());
            let harm = broken.find(|it| !["progress", "settled-in-time"].contains(&it.property));
            assert!(expected == BreaksSafety || harm.is_none(), "{id}, seed {seed}: {harm:?}");
        }
    });
}

#[test]
fn every_switch_can_be_combined_with_every_question() {
    for (about, knobs) in protocols() {
        for question in questions(about.id) {
            let rules = [question.rules.clone(), question.more_rules()].concat();
            let mut switches = knobs.iter().filter(|knob| knob.breaks.is_some());
            assert!(switches.all(|knob| rules.iter().any(|rule| rule.id == knob.id)));
            for rule in rules {
                let mut changed = question.clone();
                changed.switch_off(rule.id).expect(rule.id);
                let place = knobs.iter().position(|knob| knob.id == rule.id).expect(rule.id);
                assert_eq!(changed.setup(0).expect(rule.id).1.knobs[place], 1);
            }
        }
    }
}

#[test]
fn the_search_uses_and_states_a_switch_or_quorum_size_that_its_question_does_not_list() {
    let breaks = |question: &Question, stated: &str| {
        let mut search = Search::start(question, PAGE_BYTES_MAX).expect("it starts");
        while search.work(10_000) {}
        let outcome = search.outcome().expect("it has ended");
        assert_eq!(outcome.answer, Answer::Broken);
        assert!(outcome.scope.concat().contains(stated), "{:?}", outcome.scope);
    };
    let mut raft = questions("raft").remove(0);
    raft.switch_off("term_from_log").expect("it is a switch");
    breaks(&raft, "This rule is changed: servers restart in the term");
    assert!(raft.switch_off("servers").is_err() && raft.set_bound("heartbeat_ms", 1).is_err());

    let mut paxos = questions("paxos").remove(0);
    paxos.set_bound("phase2_quorum", 1).expect("it is a quorum size");
    assert!(Search::start(&paxos, PAGE_BYTES_MAX).is_err(), "the quorums do not intersect");
    paxos.set_bound("quorums_may_miss", 1).expect("it is a switch");
    breaks(&paxos, "acceptances needed in phase 2");
}
