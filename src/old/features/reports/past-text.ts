// Says where a record that was read from past talk begins, and whether it has gaps.

