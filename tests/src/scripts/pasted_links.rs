//! Links survive the programs that take their last characters for punctuation.

use faultline_scenario::{link, script};

/// Each example up to each of its lines.
fn scripts() -> impl Iterator<Item = String> {
    let examples = script::examples().iter();
    examples.flat_map(|(_, text)| text.match_indices('\n').map(|(end, _)| text[..end].to_owned()))
}

#[test]
fn no_link_ends_in_punctuation_and_an_older_one_opens_without_it() {
    let mut shortened = 0;
    for text in scripts() {
        let link = script::link(&text);
        assert!(link.ends_with(|last: char| last.is_ascii_alphanumeric()), "{link}");
        assert_eq!(script::in_link(&link).as_ref(), Some(&text));
        let is_padded = (link.len() - "s1=".len()) % 4 == 1;
        if is_padded {
            let older = &link[..link.len() - 1];
            let pasted = older.strip_suffix('-').unwrap_or(older.trim_end_matches('_'));
            assert_eq!(script::in_link(pasted), Some(text), "{older}");
            shortened += 1;
        }
    }
    assert!(shortened > 10, "only {shortened} links would have ended in punctuation");
}

#[test]
fn a_released_link_opens_without_the_underscore_that_github_leaves_out() {
    let whole = "s1=LctRCsIwEEXRrQzvO0iCghhQsG4jIKUdIVCTkJmqULp3U-jn5XIWcBrhF4hyEXh3MdD45ufc4mydta\
        tBqVnzkCd41P6lMJChxqJ70506eoTU0SaF8qwhfWtUpt_VnUK6tT9xP8qh0Q9XiTnBH9c_";
    let scenario = link::decode(whole).expect("it is whole");
    assert_eq!(link::decode(whole.trim_end_matches('_')), Ok(scenario));
}

#[test]
fn a_record_that_has_lost_more_never_gives_another_text() {
    for text in scripts().step_by(30) {
        let record = script::link(&text).split_off("s1=".len());
        let whole = link::unpack(&record);
        for length in 0..record.len() {
            let cut = link::unpack(&record[..length]);
            assert!(cut.is_err() || cut == whole, "{record} at {length}");
        }
    }
}
