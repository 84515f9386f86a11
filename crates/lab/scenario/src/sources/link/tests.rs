use super::*;
use faultline_picture::Moment;

#[test]
fn a_link_without_a_scene_opens_a_run_in_which_nothing_is_prepared() {
    let scenario = decode("p=paxos&scene=none").expect("the protocol is there");
    let plain = Scenario::plain("paxos", 1).expect("it is there");
    assert_eq!(Scenario { title: String::new(), ..scenario }, plain);
    assert!(decode("p=no-such&scene=none").is_err());
}

#[test]
fn a_record_brings_back_the_same_scenario() {
    let scenario = library::first().expect("the library is not empty");
    let link = encode(&scenario);
    assert_eq!(decode(&link).as_ref(), Ok(&scenario));
    assert_eq!(encode(&decode(&link).expect("as before")), link);
}

#[test]
fn a_library_link_may_change_the_number_of_nodes_and_the_seed() {
    let scenario = decode("#p=echo&n=4&seed=7&utm=ignored").expect("a good name");
    assert_eq!((scenario.seed, scenario.config["nodes"]), (7, 4));
    let later = decode("p=echo&t=5000").expect("a good name");
    assert_eq!((later.open_us, later.moment), (Some(Time(5_000)), None));
    let between = decode("p=echo&t=5000&e=3").expect("a good name");
    assert_eq!(between.moment, Some(Moment { events: 3, time: Time(5_000) }));
    assert_eq!(decode("").as_ref(), library::first().as_ref());
}

#[test]
fn the_first_unknown_parameter_is_found() {
    for (link, unknown) in [
        ("#p=raft&servers=3", Some("servers=3")),
        ("p=raft&rng=3&utm=x", Some("rng=3")),
        ("p=raft&n=3&n=5", Some("n=5")),
        ("p=raft&dark&seed=7", Some("dark")),
        ("p=raft&n&n=5", Some("n")),
        ("p=raft&e=120", Some("e=120")),
        ("s1=AAAA&p=raft&t=5", Some("t=5")),
        ("#p=raft&scene=first-leader&n=5&seed=42&t=900000&e=120", None),
        ("s1=AAAA&p=raft", None),
        ("&p=raft", None),
        ("", None),
    ] {
        assert_eq!(unknown_param(link), unknown, "{link}");
    }
    assert_eq!(decode("p=raft&servers=3"), decode("p=raft"), "it is ignored");
}

#[test]
fn a_library_link_with_another_size_or_seed_has_no_captions_and_no_missing_nodes() {
    let whole = decode("p=raft").expect("a good name");
    assert!(!whole.steps.is_empty() && whole.inputs.len() > 1);
    let small = decode("p=raft&n=3").expect("three servers are enough");
    assert!(small.inputs.len() < whole.inputs.len());
    assert!(small.steps.is_empty() && small.expect.is_empty() && small.library_id.is_empty());
    let seeded = decode("p=raft&seed=99").expect("a good name");
    assert!(seeded.steps.is_empty() && seeded.inputs == whole.inputs);
    let same = decode(&format!("p=raft&n=5&seed={}", whole.seed)).expect("a good name");
    assert_eq!((same.steps, same.library_id), (whole.steps, whole.library_id));
    for row in library::rows() {
        for size in [1, 3, 4] {
            let link = format!("{}&n={size}", library_link(row.protocol, row.id));
            let said = decode(&link).map_or_else(|error| error.to_string(), |_| String::new());
            assert!(!said.contains("there is no"), "{link}: {said}");
        }
    }
}

#[test]
fn a_link_tells_its_protocol_before_it_is_opened() {
    let scenario = decode("p=echo").expect("the protocol is there");
    let record = encode(&scenario);
    for link in ["#p=echo&n=4", &record, &[&record, "&p=echo"].concat()] {
        assert_eq!(protocol_of(link).as_deref(), Some("echo"), "{link}");
    }
    assert_eq!(decode(&[&record, "&p=echo"].concat()), Ok(scenario));
    for link in ["", "n=5", "s1=%%%", "s1=AAAA", &"x".repeat(READ_CHARS_MAX + 1)] {
        assert_eq!(protocol_of(link), None, "{link}");
    }
    assert_eq!(library::missing_protocol("p=echo"), None, "it is loaded");
    assert_eq!(library::missing_protocol("p=chess"), None, "it does not exist");
}

#[test]
fn a_bad_link_says_what_is_wrong() {
    let said = |link: &str| decode(link).expect_err("it is bad").to_string();
    assert!(said("p=chess").contains("no protocol “chess”"));
    for junk in ["#hello", "javascript:alert(1)"] {
        assert!(said(junk).contains("neither p="), "{junk}");
    }
    assert!(said("p=echo&scene=nope").contains("nope"));
    assert!(said("p=echo&n=99").contains("nodes: 99 is out of range"));
    assert!(said("p=echo&seed=x").contains("seed=x is not a number"));
    assert!(said("s1=%%%").contains("damaged"));
    assert!(said("s9=abc").contains("format 9"));
    assert!(said("s1=AAAA").contains("damaged"));
    assert!(said(&"x".repeat(READ_CHARS_MAX + 1)).contains("65536"));
}
