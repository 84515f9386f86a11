//! Reads the parts of a scenario. Every error names the key or the item that is wrong, however deep
//! it lies.

mod parser;

pub use parser::parse;

use crate::Error;
use crate::base::error::describe;
use serde::de::value::StrDeserializer;
use serde::de::{
    DeserializeOwned, DeserializeSeed, Deserializer, Error as _, Expected, IntoDeserializer,
    MapAccess, SeqAccess, Unexpected, Visitor,
};
use serde::forward_to_deserialize_any;
use serde_json::Value;
use std::fmt;

/// Reads a text of JSON as a `T`. Enums are the names of their variants.
///
/// # Errors
/// If it is no JSON, or not of this type. The error names the key or the item that is wrong.
pub fn read_json<T: DeserializeOwned>(text: &str) -> Result<T, Error> {
    read(&parse(text)?)
}

/// Reads a value of JSON as a `T`.
pub fn read<T: DeserializeOwned>(value: &Value) -> Result<T, Error> {
    T::deserialize(Reader(value))
}

struct Reader<'a>(&'a Value);

impl<'de> Reader<'de> {
    fn read_list<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        let Value::Array(items) = self.0 else { return Err(self.mismatch(&visitor)) };
        let mut rest = Items { items: items.iter(), next: 0 };
        let read = visitor.visit_seq(&mut rest)?;
        match rest.items.len() {
            0 => Ok(read),
            more => Err(Error::invalid_length(items.len(), &ExpectedLength(items.len() - more))),
        }
    }

    fn read_object<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        let Value::Object(entries) = self.0 else { return Err(self.mismatch(&visitor)) };
        visitor.visit_map(Entries { entries: entries.iter(), value: None })
    }

    fn read_integer<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.0.as_u64() {
            Some(number) => visitor.visit_u64(number),
            None => Err(self.mismatch(&visitor)),
        }
    }

    fn read_text<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.0 {
            Value::String(text) => visitor.visit_borrowed_str(text),
            _ => Err(self.mismatch(&visitor)),
        }
    }

    /// The error if something else than this was expected.
    fn mismatch(&self, expected: &dyn Expected) -> Error {
        Error::invalid_type(self.found(), expected)
    }

    fn found(&self) -> Unexpected<'_> {
        match self.0 {
            Value::Null => Unexpected::Unit,
            Value::Bool(value) => Unexpected::Bool(*value),
            Value::String(text) => Unexpected::Str(text),
            Value::Number(number) => match (number.as_u64(), number.as_i64()) {
                (Some(number), _) => Unexpected::Unsigned(number),
                (None, Some(number)) => Unexpected::Signed(number),
                (None, None) => Unexpected::Float(number.as_f64().unwrap_or(f64::NAN)),
            },
            Value::Array(_) => Unexpected::Seq,
            Value::Object(_) => Unexpected::Map,
        }
    }
}

/// Methods that read values of one kind. With `deserialize_any` alone, every type would be compiled
/// with code for all kinds, and a struct also with code that reads it from a list.
macro_rules! one_kind {
    ($($method:ident($($argument:ty),*) => $read:ident;)*) => {
        $(fn $method<V: Visitor<'de>>(
            self,
            $(_: $argument,)*
            visitor: V,
        ) -> Result<V::Value, Error> {
            self.$read(visitor)
        })*
    };
}

impl<'de> Deserializer<'de> for Reader<'de> {
    type Error = Error;

    one_kind! {
        deserialize_seq() => read_list;
        deserialize_tuple(usize) => read_list;
        deserialize_map() => read_object;
        deserialize_struct(&'static str, &'static [&'static str]) => read_object;
        deserialize_u8() => read_integer;
        deserialize_u16() => read_integer;
        deserialize_u32() => read_integer;
        deserialize_u64() => read_integer;
        deserialize_str() => read_text;
        deserialize_string() => read_text;
        deserialize_char() => read_text;
    }

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.0 {
            Value::Null => visitor.visit_unit(),
            Value::Bool(value) => visitor.visit_bool(*value),
            Value::String(text) => visitor.visit_borrowed_str(text),
            Value::Number(number) => match (number.as_u64(), number.as_i64()) {
                (Some(number), _) => visitor.visit_u64(number),
                (None, Some(number)) => visitor.visit_i64(number),
                (None, None) => visitor.visit_f64(number.as_f64().unwrap_or(f64::NAN)),
            },
            Value::Array(_) => self.read_list(visitor),
            Value::Object(_) => self.read_object(visitor),
        }
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.0 {
            Value::Null => visitor.visit_none(),
            _ => visitor.visit_some(self),
        }
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        _name: &'static str,
        visitor: V,
    ) -> Result<V::Value, Error> {
        visitor.visit_newtype_struct(self)
    }

    /// Scenarios write an enum as the name of a variant; no variant carries data.
    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _name: &'static str,
        variants: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        let Value::String(text) = self.0 else {
            let found = describe(self.found());
            return Err(Error::new(format!("{found} is none of {}", variants.join(", "))));
        };
        let text: StrDeserializer<'_, Error> = text.as_str().into_deserializer();
        visitor.visit_enum(text)
    }

    forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u128 f32 f64 bytes byte_buf unit unit_struct tuple_struct
        identifier ignored_any
    }
}

/// A list with fewer items than were found.
struct ExpectedLength(usize);

impl Expected for ExpectedLength {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "a list of {}", self.0)
    }
}

struct Items<'a> {
    items: std::slice::Iter<'a, Value>,
    next: usize,
}

impl<'de> SeqAccess<'de> for Items<'de> {
    type Error = Error;

    fn next_element_seed<T: DeserializeSeed<'de>>(
        &mut self,
        seed: T,
    ) -> Result<Option<T::Value>, Error> {
        let Some(item) = self.items.next() else { return Ok(None) };
        self.next += 1;
        seed.deserialize(Reader(item)).map(Some).map_err(|error| error.within(self.next - 1))
    }

    fn size_hint(&self) -> Option<usize> {
        Some(self.items.len())
    }
}

struct Entries<'a> {
    entries: serde_json::map::Iter<'a>,
    /// The value of the key that was read last.
    value: Option<(&'a str, &'a Value)>,
}

impl<'de> MapAccess<'de> for Entries<'de> {
    type Error = Error;

    fn next_key_seed<K: DeserializeSeed<'de>>(
        &mut self,
        seed: K,
    ) -> Result<Option<K::Value>, Error> {
        let Some((key, value)) = self.entries.next() else { return Ok(None) };
        self.value = Some((key, value));
        seed.deserialize(KeyText(key)).map(Some).map_err(|error| error.within(key.as_str()))
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, Error> {
        let (key, value) = self.value.take().expect("serde reads a key before its value");
        seed.deserialize(Reader(value)).map_err(|error| error.within(key))
    }
}

/// A key of an object. A map whose keys are numbers has them as text.
struct KeyText<'a>(&'a str);

impl<'de> Deserializer<'de> for KeyText<'de> {
    type Error = Error;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_borrowed_str(self.0)
    }

    fn deserialize_u32<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.0.parse() {
            Ok(number) => visitor.visit_u32(number),
            Err(_) => Err(Error::invalid_type(Unexpected::Str(self.0), &visitor)),
        }
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        _name: &'static str,
        visitor: V,
    ) -> Result<V::Value, Error> {
        visitor.visit_newtype_struct(self)
    }

    forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u8 u16 u64 u128 f32 f64 char str string bytes byte_buf option unit
        unit_struct seq tuple tuple_struct map struct enum identifier ignored_any
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde::Deserialize;
    use serde_json::json;
    use std::collections::BTreeMap;
    use std::num::NonZeroU32;

    #[derive(Deserialize, PartialEq, Debug)]
    #[serde(deny_unknown_fields, rename_all = "kebab-case")]
    enum Colour {
        Red,
        DarkBlue,
    }

    #[derive(Deserialize, PartialEq, Debug, Default)]
    #[serde(deny_unknown_fields, default)]
    struct Data {
        range: [u64; 2],
        parts: Vec<Data>,
        colour: Option<Colour>,
        sessions: BTreeMap<NonZeroU32, u8>,
    }

    #[test]
    fn what_is_sound_is_read() {
        let written = json!({
            "range": [1, 2], "parts": [{}, { "colour": "dark-blue" }], "sessions": { "7": 3 },
        });
        let blue = Data { colour: Some(Colour::DarkBlue), ..Data::default() };
        let sessions = [(NonZeroU32::new(7).expect("not 0"), 3)].into();
        let whole =
            Data { range: [1, 2], parts: vec![Data::default(), blue], sessions, colour: None };
        assert_eq!(read::<Data>(&written), Ok(whole));
    }

    #[test]
    fn an_error_names_the_key_or_the_item_however_deep_it_lies() {
        for (written, told) in [
            (
                json!({ "parts": [{}, { "colur": "red" }] }),
                "parts: number 2: colur: there is no such key; \
                 there are colour, range, parts, sessions",
            ),
            (
                json!({ "parts": [{ "colour": "blue" }] }),
                "parts: number 1: colour: there is no “blue”; there are red, dark-blue",
            ),
            (
                json!({ "range": [1, "x"] }),
                "range: number 2: the text “x” is not a whole number from 0 up",
            ),
            (json!({ "range": [1, -2] }), "range: number 2: -2 is not a whole number from 0 up"),
            (json!({ "range": [1, 2, 3] }), "range: a list of 3 is not a list of 2"),
            (json!({ "range": [1] }), "range: a list of 1 is not a list of 2"),
            (
                json!({ "range": { "min": 1 } }),
                "range: a table of keys and values is not a list of 2",
            ),
            (json!({ "parts": 7 }), "parts: 7 is not a list"),
            (
                json!({ "parts": ["x"] }),
                "parts: number 1: the text “x” is not a table of keys and values",
            ),
            (json!({ "sessions": { "0": 1 } }), "sessions: 0: 0 is not a whole number from 1 up"),
            (
                json!({ "sessions": { "1": 256 } }),
                "sessions: 1: 256 is not a whole number from 0 to 255",
            ),
            (json!({ "colour": 5 }), "colour: 5 is none of red, dark-blue"),
        ] {
            let error = read::<Data>(&written).expect_err("it is wrong").to_string();
            assert!(error.starts_with(told), "{error}");
        }
    }

    #[test]
    fn a_key_that_is_there_twice_is_refused_with_its_line() {
        let error = parse("{\"a\": [{\n\"x\": 1, \"x\": 2}]}").expect_err("one of two is lost");
        assert!(error.to_string().contains("“x” is there twice at line 2"), "{error}");
        assert_eq!(parse("{\"a\": [-1, 2.5, null]}"), Ok(json!({ "a": [-1, 2.5, null] })));
    }
}
