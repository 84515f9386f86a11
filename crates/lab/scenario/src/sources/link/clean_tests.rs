//! Links as mail, chats and course systems pass them on.

use super::*;

const SITE: &str = "https://example.org/faultline/";
const LIBRARY_LINK: &str = "p=raft&scene=figure-8-lost&seed=2042&t=200000";

fn record() -> String {
    encode(&decode("p=paxos&scene=none&seed=7").expect("it exists"))
}

fn percent_encoded(text: &str) -> String {
    percent_encoding::utf8_percent_encode(text, percent_encoding::NON_ALPHANUMERIC).to_string()
}

/// What may become of a whole link.
fn treatments(link: &str) -> Vec<String> {
    let mut all: Vec<String> = [
        "@.",
        "@,",
        "@!",
        "@?",
        "@;",
        "(@)",
        "(@).",
        "<@>",
        "<URL:@>",
        "[@]",
        "\"@\"",
        "'@'",
        "“@”",
        "«@»",
        "**@**",
        "_@_",
        "`@`",
        " @ \r\n",
        "@%20",
        "@/",
        "@==",
        "@%3D",
        "@。",
        "@\u{200b}",
        "[the run](@)",
        "[@](@)",
        "[example.org/#p=ra…](@)",
        "<a href=\"@\">@</a>",
        "@<@>",
        "Dear all,\nsee #3 at @ and tell me: why?\n\nQ&A is on Monday.",
        "@?utm_source=mail&utm_id=7",
        "@&utm_source=mail",
        "@&fbclid=IwAR0",
        "@:~:text=leader",
        "[InternetShortcut]\r\nURL=@\r\n",
    ]
    .map(|around| around.replace('@', link))
    .into();
    for (from, to) in [
        ("&", "&amp;"),
        ("&", "&amp;amp;"),
        ("&", "&#38;"),
        ("&", "&#8203;&#x26;"),
        ("&", "%26"),
        ("&", "&amp%3B"),
        ("&", "\\u0026"),
        ("&", " & "),
        ("=", "%3D"),
        ("=", "=3D"),
        ("#", "%23"),
        ("#", "#%23"),
        ("#", "?utm_campaign=%23week%3D3&embed=1&t=5#"),
        ("#", "#utm_source=mail&"),
        ("_", "\\_"),
        ("-", "\u{2011}"),
        ("p=raft", "P=Raft"),
        ("p=paxos", "p=Paxos"),
        ("figure", "Figure"),
    ] {
        all.push(link.replace(from, to));
    }
    all.extend(redirects(link));
    all
}

/// The link inside the addresses of services that check it or count its readers.
fn redirects(link: &str) -> Vec<String> {
    let encoded = percent_encoded(link);
    let safe = format!("https://safelinks.example/?url={encoded}&data=05%7C02&e=5&reserved=0");
    vec![
        percent_encoded(&encoded),
        format!("https://redirect.example/url?q={}&sa=D", percent_encoded(&safe)),
        format!("{link}<{safe}>"),
        safe.replace('&', "&amp;"),
        safe.replace('=', "=3D"),
        format!("https://defense.example/v2/url?u={}&d=Dw&c=x&e=", encoded.replace('%', "-")),
        format!("https://defense.example/v3/__{}__;Iw!!token$", link.replace('#', "*")),
        safe,
        encoded,
    ]
}

fn assert_opens_as(text: &str, expected: &Scenario) {
    assert_eq!(decode(text).as_ref(), Ok(expected), "{text}");
    assert_eq!(unknown_param(&clean(text).expect("it was read")), None, "{text}");
    assert!(is_in(text), "{text}");
}

#[test]
fn a_link_that_mail_has_touched_opens_the_same_run() {
    let without_protocol = record().replace("&p=paxos", "");
    for fragment in
        [LIBRARY_LINK, "p=raft&scene=figure-8-lost", "p=paxos", &record(), &without_protocol]
    {
        let expected = decode(fragment).expect("it is clean");
        for text in treatments(&format!("{SITE}#{fragment}")) {
            assert_opens_as(&text, &expected);
        }
    }
}

#[test]
fn only_the_parameters_in_quoted_printable_are_decoded() {
    for text in [
        "#p=3Dcache&t=3D500",
        "#p=3Dcache&t=500",
        "=E2=80=9Chttps://example.org/#p=3Dcache&t=3D500=E2=80=9D=20",
    ] {
        assert_eq!(clean(text).as_deref(), Ok("p=cache&t=500"), "{text}");
    }
}

#[test]
fn a_link_may_be_broken_anywhere() {
    for fragment in ["p=paxos&scene=none&seed=2042", &record()] {
        let expected = decode(fragment).expect("it is clean");
        let link = format!("#{fragment}");
        let breaks = ["\n", "\r\n> > ", " ", "%20", "%0D%0A", "%3E%20", "\u{ad}", "<wbr>"];
        let forms = [
            (link.clone(), &breaks[..]),
            (link.replace('=', "=3D"), &["=\r\n"]),
            (link.replace('&', "&amp;"), &["\n"]),
            (percent_encoded(&link), &["\n"]),
        ];
        for (link, breaks) in forms {
            for (at, gap) in (1..link.len()).flat_map(|at| breaks.iter().map(move |it| (at, it))) {
                assert_opens_as(&[&link[..at], gap, &link[at..]].concat(), &expected);
            }
        }
    }
}

#[test]
fn a_link_that_was_cut_is_called_incomplete() {
    let record = record();
    let end = record.find('&').expect("it names its protocol");
    let cut_records = (1..end - 2).map(|at| &record[..at]);
    let others = [
        "p=ra",
        "p=raft&sce",
        "p=raft&scene=",
        "p=raft&scene=figure-8-",
        "p=raft&scene=figure-8-l…",
        "p=raft&am",
        "p=raft%2",
        "p=raft…",
        "p=raft&t=90...",
        "p=raft&scene=first-leader&t",
    ];
    for fragment in cut_records.chain(others) {
        let said = decode(&format!("{SITE}#{fragment}")).expect_err(fragment).to_string();
        assert!(said.contains("incomplete"), "{fragment}: {said}");
    }
    for at in end..record.len() {
        assert_eq!(decode(&record[..at]), decode(&record), "the record itself is whole");
        assert_eq!(protocol_of(&record[..at]).as_deref(), Some("paxos"));
    }
}

#[test]
fn a_link_without_one_clear_scenario_opens_no_other() {
    for (text, why) in [
        ("#c=gossip", "concept"),
        ("https://example.org/#map.", "concept"),
        ("#tour=raft&chapter=2", "a tour"),
        ("#page=3", "neither p="),
        (SITE, "the link is empty"),
        ("example.org/faultline/?embed=1&t=500", "the link is empty"),
        ("https://example.org/#p=raft or https://example.org/#p=paxos", "several links"),
        ("[one](https://example.org/#p=raft), [two](https://example.org/#p=paxos)", "several"),
        ("#p=raft scene=figure-8-lost", "no protocol"),
        ("#p=raft/figure-8-lost", "no protocol"),
        ("#p=raft&seed=4 2 questions", "not a number"),
        ("#p=raft&seed=1,000", "not a number"),
    ] {
        let said = decode(text).expect_err(text).to_string();
        assert!(said.contains(why), "{text}: {said}");
    }
    assert_eq!(clean("<https://example.org/#C=Gossip?utm_id=1>.").as_deref(), Ok("c=gossip"));
    assert_eq!(clean("#p=raft?t=500").as_deref(), Ok("p=raft&?t=500"), "it is reported");
}

#[test]
fn links_to_tours_and_to_the_tabs_of_a_concept_survive_too() {
    let mut changed = Vec::new();
    let tours = ["tour=raft", "tour=gossip&chapter=3", "tour=raft-hard-cases", "tour=quorums"];
    for fragment in tours.into_iter().chain(["c=quorum&run", "c=quorum&graph"]) {
        let texts = treatments(&format!("{SITE}#{fragment}")).into_iter();
        let cleaned = texts.map(|text| (clean(&text), text));
        changed.extend(cleaned.filter(|(clean, _)| clean.as_deref() != Ok(fragment)));
    }
    assert!(changed.is_empty(), "{changed:#?}");
}

#[test]
fn the_id_of_a_tour_may_be_wrapped_after_a_hyphen() {
    assert_eq!(clean("#tour=raft-\nhard-cases today").as_deref(), Ok("tour=raft-hard-cases"));
}

#[test]
fn a_parameter_with_an_underscore_is_not_ours() {
    assert_eq!(clean_query("?embed=1&_t=1735160000", &["embed", "t"]), [("embed", "1".into())]);
    assert_eq!(decode("#p=raft&_t=5"), decode("#p=raft"));
}

#[test]
fn the_options_of_an_address_are_cleaned_too() {
    let options = |query| clean_query(query, &["embed", "t"]);
    let expected = [("embed", "1".to_owned()), ("t", "700".to_owned())];
    for query in [
        "?embed=1&amp;t=700",
        "?embed=1&amp;amp;T=700.",
        "?embed%3D1%26t%3D700",
        "?embed=3D1&t=3D7%2000",
        "?utm_source=mail?embed=1&t=700?utm_medium=x",
        "?from=%23a%26t%3D5&embed=1&t=700",
        "?embed=1&t=700%23p=raft&t=5",
    ] {
        assert_eq!(options(query), expected, "{query}");
    }
}
