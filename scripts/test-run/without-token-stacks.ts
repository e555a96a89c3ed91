// cdktf records the stack at which each token is made, only to add it to an error, and jest maps
// each frame to its source. That takes two thirds of the time of a test of constructs.
jest.mock("cdktf/lib/tokens/private/stack-trace", () => ({ captureStackTrace: () => [] }));
