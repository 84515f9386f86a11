//! The pictures of replication and commitment.
