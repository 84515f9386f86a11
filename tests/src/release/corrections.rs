//! The results of a release that were wrong and may differ: `tests/release/corrections.toml`.

use crate::differences::{Difference, differences};
use crate::event_digests::Checksum;
use crate::records::{releases, root};
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fs;

/// How many differences of a record are printed, and how many characters of each value.
const SHOWN_DIFFERENCES_MAX: usize = 6;
const SHOWN_CHARS_MAX: usize = 80;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Corrections {
    /// What was wrong, by a short name.
    reasons: BTreeMap<String, String>,
    /// By release, file and name of the record.
    results: BTreeMap<String, Correction>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Correction {
    reason: String,
    /// Of all that differs, so that a corrected result is held as firmly as a recorded one.
    digest: String,
    /// The id of a corrected property. Violations are events, so the run differs without a new
    /// version.
    property: Option<String>,
}

/// How a record compares with this build.
pub(crate) struct Finding {
    pub(crate) key: String,
    /// The protocol, or the command.
    pub(crate) subject: String,
    pub(crate) version_has_risen: bool,
    /// The properties that are violated in the record, or today.
    pub(crate) violated: Vec<String>,
    /// An error if the input is refused.
    pub(crate) differences: Result<Vec<Difference>, String>,
}

impl Corrections {
    pub(crate) fn read() -> Self {
        let text = fs::read_to_string(root().join("corrections.toml")).expect("the file is there");
        toml::from_str(&text).unwrap_or_else(|error| panic!("corrections.toml: {error}"))
    }

    /// What is wrong, and the lines that would list the differences; empty if all is well.
    pub(crate) fn report(&self, findings: &[Finding]) -> String {
        findings.iter().filter_map(|finding| self.complaint(finding)).collect()
    }

    fn complaint(&self, finding: &Finding) -> Option<String> {
        let Finding { key, subject, version_has_risen, violated, differences } = finding;
        let listed = self.results.get(key);
        let differences = match differences {
            Err(error) => return Some(format!("# {key} is refused: {error}\n")),
            Ok(none) if none.is_empty() => {
                return listed.map(|_| format!("# {key} is as released: remove its correction\n"));
            }
            Ok(differences) => differences,
        };
        let shown: String = differences.iter().take(SHOWN_DIFFERENCES_MAX).map(line).collect();
        let is_other_run = differences.iter().any(|it| it.path.starts_with("/run"));
        let digest = digest(differences);
        let property = listed.and_then(|listed| listed.property.as_ref());
        if is_other_run && !version_has_risen && !property.is_some_and(|id| violated.contains(id)) {
            let advice = if violated.is_empty() {
                String::new()
            } else {
                format!(
                    "# If only one of {violated:?} was corrected, name it in this line:\n\
                     # {key:?} = {{ reason = {subject:?}, digest = {digest:?}, property = \"\" }}\n"
                )
            };
            return Some(format!(
                "# {key} is another run, and the version is the same\n{shown}{advice}"
            ));
        }
        let (advice, reason) = match listed {
            Some(listed) if listed.digest == digest => return None,
            Some(listed) => {
                ("differs from its correction; if that is right, replace", &listed.reason)
            }
            None => ("differs; if the release was wrong, add", subject),
        };
        let property = property.map(|id| format!(", property = {id:?}")).unwrap_or_default();
        Some(format!(
            "# {key} {advice} this line in corrections.toml\n{shown}\
             {key:?} = {{ reason = {reason:?}, digest = {digest:?}{property} }}\n"
        ))
    }
}

/// The ids in all lists `broken` of a result.
pub(crate) fn violated(result: &Value) -> Vec<String> {
    match result {
        Value::Object(object) => {
            let own = result["broken"].as_array().into_iter().flatten().filter_map(Value::as_str);
            own.map(str::to_owned).chain(object.values().flat_map(violated)).collect()
        }
        Value::Array(items) => items.iter().flat_map(violated).collect(),
        _ => Vec::new(),
    }
}

fn line(Difference { path, released, today }: &Difference) -> String {
    let short = |value: &Value| value.to_string().chars().take(SHOWN_CHARS_MAX).collect::<String>();
    let today = today.as_ref().map_or_else(|| "gone".to_owned(), short);
    format!("#   {path} was {}, is {today}\n", short(released))
}

fn digest(differences: &[Difference]) -> String {
    let mut checksum = Checksum::default();
    for Difference { path, today, .. } in differences {
        checksum.text(path);
        checksum.text(&today.as_ref().map(Value::to_string).unwrap_or_default());
    }
    checksum.hex()
}

#[test]
fn every_correction_has_a_record_and_a_reason() {
    let Corrections { reasons, results } = Corrections::read();
    let mut keys = Vec::new();
    for release in releases() {
        for topic in crate::TOPICS {
            let records = topic.records(&release).into_iter();
            keys.extend(records.map(|record| format!("{release}/{}/{}", topic.file, record.name)));
        }
    }
    for (key, Correction { reason, .. }) in &results {
        assert!(keys.contains(key), "{key} is no record");
        let says = reasons.get(reason).is_some_and(|text| !text.trim().is_empty());
        assert!(says, "[reasons] does not say what {reason:?} is");
    }
    for name in reasons.keys() {
        assert!(results.values().any(|it| it.reason == *name), "no result has the reason {name}");
    }
}

#[test]
fn a_run_may_differ_only_with_a_new_version_and_its_own_correction() {
    let released = json!({ "run": 1, "json": 1 });
    let complains = |listed: Option<&Value>, today: &Value, version_has_risen| {
        let correction = listed.map(|listed| {
            let digest = digest(&differences(&released, listed));
            ("key".to_owned(), Correction { reason: String::new(), digest, property: None })
        });
        let results = correction.into_iter().collect();
        let differences = Ok(differences(&released, today));
        let (key, subject) = ("key".to_owned(), String::new());
        let finding =
            Finding { key, subject, version_has_risen, violated: Vec::new(), differences };
        !Corrections { reasons: BTreeMap::new(), results }.report(&[finding]).is_empty()
    };
    let (run, value) = (json!({ "run": 2, "json": 1 }), json!({ "run": 1, "json": 2 }));
    assert!(!complains(None, &released, false));
    assert!(!complains(Some(&run), &run, true));
    assert!(!complains(Some(&value), &value, false), "a shown value needs no version");
    assert!(complains(Some(&run), &run, false), "the version has not risen");
    assert!(complains(None, &run, true), "it is not listed");
    assert!(complains(None, &value, true), "it is not listed");
    assert!(complains(Some(&run), &json!({ "run": 3, "json": 1 }), true), "it changed again");
    assert!(complains(Some(&run), &released, true), "the correction is not needed");
}

#[test]
fn a_corrected_property_needs_no_version_if_the_run_violates_it() {
    let run = |broken: &[&str]| json!({ "run": { "events": { "broken": broken } } });
    let (released, today) = (run(&[]), run(&["fresh-reads"]));
    let complains = |property: Option<&str>, listed: &Value| {
        let (digest, property) =
            (digest(&differences(&released, listed)), property.map(Into::into));
        let correction = Correction { reason: String::new(), digest, property };
        let finding = Finding {
            key: "key".to_owned(),
            subject: String::new(),
            version_has_risen: false,
            violated: violated(&today),
            differences: Ok(differences(&released, &today)),
        };
        let results = [("key".to_owned(), correction)].into();
        !Corrections { reasons: BTreeMap::new(), results }.report(&[finding]).is_empty()
    };
    assert!(!complains(Some("fresh-reads"), &today));
    assert!(complains(None, &today), "it names no property");
    assert!(complains(Some("one-primary"), &today), "that property is not violated");
    assert!(complains(Some("fresh-reads"), &run(&["one-primary"])), "it changed again");
}
