//! The pictures of gossip, failure detectors and agreement among traitors.
