//! Compares what a release gave with what is given today, which may have more keys.

use serde_json::{Value, json};

/// A value that is not as it was.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Difference {
    /// Such as `/run/digest`.
    pub(crate) path: String,
    pub(crate) released: Value,
    /// `None` if the key is gone.
    pub(crate) today: Option<Value>,
}

pub(crate) fn differences(released: &Value, today: &Value) -> Vec<Difference> {
    let mut found = Vec::new();
    compare("", released, Some(today), &mut found);
    found
}

fn compare(path: &str, released: &Value, today: Option<&Value>, found: &mut Vec<Difference>) {
    match (released, today) {
        (Value::Object(released), Some(Value::Object(today))) => {
            for (key, value) in released {
                compare(&format!("{path}/{key}"), value, today.get(key), found);
            }
        }
        (Value::Array(released), Some(Value::Array(today))) if released.len() == today.len() => {
            for (index, (released, today)) in released.iter().zip(today).enumerate() {
                compare(&format!("{path}/{index}"), released, Some(today), found);
            }
        }
        (_, Some(today)) if today == released || is_wider_bound(path, released, today) => {}
        _ => found.push(Difference {
            path: path.to_owned(),
            released: released.clone(),
            today: today.cloned(),
        }),
    }
}

/// A knob may allow more than it did, and work in a tour may earn more.
fn is_wider_bound(path: &str, released: &Value, today: &Value) -> bool {
    let Some((released, today)) = released.as_u64().zip(today.as_u64()) else { return false };
    match path.strip_prefix("/knobs/").and_then(|rest| rest.split_once('/')) {
        Some((_, "min")) => today < released,
        Some((_, "max" | "max_in_swarm")) => today > released,
        _ => path.ends_with("/points_min") && today > released,
    }
}

fn paths(released: &Value, today: &Value) -> Vec<String> {
    differences(released, today).into_iter().map(|difference| difference.path).collect()
}

#[test]
fn a_key_may_be_added_but_not_removed_or_changed() {
    let released = json!({ "a": [{ "b": 1 }], "c": null, "d": [1] });
    let more = json!({ "a": [{ "b": 1, "e": 2 }], "c": null, "d": [1], "f": 3 });
    assert_eq!(paths(&released, &more), [""; 0]);
    assert_eq!(paths(&released, &json!({ "a": [{ "b": 2 }], "d": [] })), ["/a/0/b", "/c", "/d"]);
}

#[test]
fn the_range_of_a_knob_may_grow_but_not_shrink() {
    let knob = |min: u8, default: u8, max: u8| {
        let knob = json!({ "min": min, "default": default, "max": max });
        json!({ "knobs": { "k": knob } })
    };
    assert_eq!(paths(&knob(2, 3, 4), &knob(1, 3, 5)), [""; 0]);
    assert_eq!(paths(&knob(1, 3, 5), &knob(2, 4, 4)).len(), 3);
}

#[test]
fn work_in_a_tour_may_gain_points_but_not_lose_any() {
    let work = |points: u8| json!({ "points_min": points, "answers": points });
    assert_eq!(paths(&work(2), &work(3)), ["/answers"]);
    assert_eq!(paths(&work(2), &work(1)), ["/answers", "/points_min"]);
}
