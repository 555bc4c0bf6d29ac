package com.example.orders;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/** The configuration of the application. */
@SpringBootApplication
public class Shop {}
