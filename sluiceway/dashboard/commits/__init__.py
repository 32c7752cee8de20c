"""Works out which stacks a range of commits touches, and so whose rows or code are out of date."""
