# Whether the worker refuses the orders of a leader that has been replaced.
fencing: true
