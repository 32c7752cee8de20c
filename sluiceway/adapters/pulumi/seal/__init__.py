"""Works out what an approval covers: the values of a row, and the files behind unknown values."""
