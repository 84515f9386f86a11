//! Every knob that chooses a variant has names for its values, and they hold wherever a user meets
//! the knob.

use crate::support::random_commands::open;
use faultline_explain::settings::{self, Setting};
use faultline_scenario::{Scenario, ScenarioFile, choices, link, protocols, read_knob};
use std::fs;
use std::path::Path;

/// The protocol, the knob and the names of every choice.
fn all() -> Vec<(&'static str, &'static str, &'static [&'static str])> {
    let of = |id| choices(id).iter().map(move |(knob, names)| (id, *knob, *names));
    protocols().flat_map(|(about, _)| of(about.id)).collect()
}

#[test]
fn a_name_is_read_in_files_options_and_links_and_written_as_its_number() {
    #[cfg(not(feature = "selection"))]
    assert!(all().contains(&("election", "algorithm", &["ring", "bully"])));
    for (protocol, knob, names) in all() {
        let version = Scenario::plain(protocol, 1).expect("it exists").version;
        for (name, number) in names.iter().zip(0..) {
            assert_eq!(read_knob(protocol, knob, name), Ok((knob.to_owned(), number)));
            let file = format!(
                "format = 1\nprotocol = '{protocol}'\nversion = {version}\nseed = 1\n\
                 config.{knob} = '{name}'"
            );
            let read = ScenarioFile::from_toml(&file).and_then(|it| it.scenario()).expect(name);
            assert!(read.to_json().contains(&format!("\"{knob}\":{number}")), "{file}");
            for value in [(*name).to_owned(), number.to_string()] {
                let link = format!("p={protocol}&scene=none&{knob}={value}");
                assert_eq!(link::decode(&link).expect(&link).config, read.config);
                assert_eq!(link::unknown_param(&link), None);
            }
        }
    }
}

#[test]
#[cfg(not(feature = "selection"))]
fn an_unknown_name_is_told_the_known_ones() {
    for (protocol, knob, names) in all() {
        let in_link = link::decode(&format!("p={protocol}&{knob}=chess")).expect_err(knob);
        for error in [in_link, read_knob(protocol, knob, "chess").expect_err(knob)] {
            assert!(error.to_string().contains(&names.join(", ")), "{protocol}: {error}");
        }
        let too_large = format!("p={protocol}&{knob}={}", names.len());
        assert!(link::decode(&too_large).is_err(), "{too_large}");
    }
    for ignored in ["p=echo&algorithm=ring", "p=election&algorithm=bully&algorithm=ring"] {
        assert_eq!(link::unknown_param(ignored), Some("algorithm=ring"));
    }
}

#[test]
fn the_form_offers_a_choice_by_the_words_of_its_label_and_no_other_knob() {
    for (about, _) in protocols() {
        let session = open(&Scenario::plain(about.id, 1).expect("it exists"));
        for row in settings::knob_settings(&session).into_iter().flatten() {
            let Setting::Knob(knob) = row.setting else { panic!("{row:?} is no knob") };
            let lists_values = row.name.contains("(0: ") && row.name.contains(", 1: ");
            let choice = settings::setting_choice(&session, row.setting);
            assert_eq!(choice.is_some(), lists_values, "{}: {knob}", about.id);
            let Some(choice) = choice else { continue };
            let options =
                choice.options.iter().zip(0..=row.max).map(|(it, at)| format!("{at}: {it}"));
            let options = options.collect::<Vec<_>>().join(", ");
            assert_eq!(format!("{} ({options})", choice.name), row.name);
        }
    }
}

#[test]
fn the_library_and_the_cases_write_choices_by_their_names() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut found = 0;
    for (protocol, knob, names) in all() {
        let library = root.join("../crates/protocols/src").join(protocol).join("scenarios");
        let folders = [library, root.join("cases").join(protocol)].map(fs::read_dir);
        let files = folders.into_iter().flatten().flatten().map(|it| it.expect("listed").path());
        for file in files.filter(|file| file.extension().is_some_and(|it| it == "toml")) {
            let text = fs::read_to_string(&file).expect("it is listed");
            let keys: toml::Table = toml::from_str(&text).expect("it is TOML");
            let Some(value) = keys.get("config").and_then(|it| it.get(knob)) else { continue };
            assert!(value.as_str().is_some_and(|it| names.contains(&it)), "{file:?}: {knob}");
            found += 1;
        }
    }
    #[cfg(not(feature = "selection"))]
    assert!(found > 0, "no file sets a choice");
}
